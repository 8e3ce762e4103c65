using System.Text;
using Ecom.Cli.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Import.Tables;
using Ecom.Ingestion.Retention;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>First, repeated and corrected imports, through the API and the command.</summary>
public sealed partial class ImportTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>, IDisposable
{
    private const string Header = ImportApi.Header;
    private const string WithStatus = "Order,Date,Customer ID,SKU,Quantity,Unit price,Status,Cancelled at,Type\n";

    private const string Orders = """
        Name,Email,Financial Status,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku
        #2,b@shop.example,refunded,10.00,2026-03-02 10:00:00 +0100,2,Jug,5.00,JUG
        #1,a@shop.example,paid,20.00,2026-03-01 10:00:00 +0100,1,Jug,5.00,JUG
        #1,a@shop.example,,,,1,Tee,15.00,TEE

        """;

    private const string Products = """
        Handle,Title,Vendor,Variant SKU,Variant Price,Variant Inventory Qty,Status
        jug,Enamel Jug,Acme,JUG,6.00,3,active

        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-import-");
    private readonly ImportApi _api = new(ingestion.Service);
    private readonly string _id = $"t{Guid.NewGuid():N}";

    public void Dispose()
    {
        _api.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_shops_orders_and_products_arrive_once_whoever_imports_them()
    {
        using var other = new ImportApi(ingestion.Service, "system");

        var first = await RunCommandAsync([Write("orders.csv", Orders), Write("products.csv", Products)]);
        var second = await other.ImportAsync(Orders);

        // Two orders, a refund, two customers.
        Assert.Equal((5, 3, 2), (first.Tally.AcceptedEvents, first.Tally.AcceptedLines, first.Products));
        Assert.Equal((5, 5), (second.Tally.Events, second.Tally.DuplicateEvents));
        Assert.True(first.AddsUp && first.IsGood && second.IsGood);
        Assert.Equal(["Enamel Jug3", "Tee"], await ingestion.ColumnAsync(
            "select concat(name, stock) from products where product_id in ('JUG', 'TEE') order by 1"));
    }

    [Fact]
    public async Task Visits_do_not_count_twice_after_an_older_command_sent_them_or_message_ids_expired()
    {
        const string Visits = "timestamp,visitorid,event,itemid,transactionid\n"
            + "1772359200000,71,view,5,\n1772359260000,72,view,5,\n";
        using var reader = new HistoryReader(new ReadOptions());
        using var history = reader.Preview(
            [ByteSource.FromFile(Write("events.csv", Visits))], [], _ => { }, () => default, default);
        await new IngestionGateway(_api.Http, TimeProvider.System)
            .SendEventsAsync([history.Events.First().Json], default);

        var first = await _api.ImportAsync(Visits);
        foreach (var table in RetentionStore.MessageKeys)
        {
            await ingestion.Service.Services.GetRequiredService<RetentionStore>()
                .PruneKeysAsync(table, DateTimeOffset.UtcNow.AddDays(1), default);
        }

        var later = await _api.ImportAsync(Visits);

        Assert.Equal((1, 1), (first.Tally.AcceptedEvents, first.Tally.DuplicateEvents));
        Assert.Equal((0, 2), (later.Tally.AcceptedEvents, later.Tally.DuplicateEvents));
    }

    [Fact]
    public async Task An_order_that_differs_from_an_earlier_import_is_rejected()
    {
        await _api.ImportAsync(ImportApi.Orders(_id, 2));

        var report = await _api.ImportAsync(ImportApi.Orders(_id, 2) + $"{_id}-2,2026-03-01,{_id}-buyer,CAP,1,5.00\n");

        Assert.Equal((1, 1), (report.Tally.DuplicateEvents, report.Tally.RejectedEvents["id_conflict"]));
    }

    [Fact]
    public async Task A_refund_that_has_grown_since_the_last_export_is_taken()
    {
        const string Row = """
            Name,Financial Status,Created at,Lineitem quantity,Lineitem name,Lineitem price,Total,Refunded Amount
            #77,partially_refunded,2026-03-14 10:00:00 +0000,1,Mug,20.00,20.00,
            """;
        await _api.ImportAsync(Row + "5.00\n");

        var report = await _api.ImportAsync(Row + "8.00\n");

        Assert.Equal((1, 0), (report.Tally.AcceptedEvents, report.Tally.RejectedEvents.Count));
    }

    [Fact]
    public async Task A_product_that_is_known_only_from_orders_follows_later_orders()
    {
        await _api.ImportAsync($"{Header}{_id}-1,2026-03-01,k,{_id},1,5.00\n");
        await _api.ImportAsync($"{Header}{_id}-2,2026-04-01,k,{_id},1,7.00\n");

        Assert.Equal(700, await CountAsync($"select price_minor from products where product_id = '{_id}'"));
    }

    [Theory]
    [InlineData(1, "cancelled,,")]
    [InlineData(1, "8 - Storniert,,")]
    [InlineData(1, "completed,2026-03-20,")]
    [InlineData(0, "pending,,")]
    [InlineData(0, "failed,,")]
    [InlineData(0, "void,,Credit note")]
    [InlineData(0, "cancelled,,", "on hold,,")]
    public async Task An_order_is_cancelled_if_a_later_export_cancels_all_of_it(int count, params string[] states)
    {
        const string WithType = "Order ID,Date,Customer ID,SKU,Quantity,Unit price,Status,Cancelled at,Type\n";
        await _api.ImportAsync($"{WithType}{_id},2026-03-14,k,P0,1,5.00,completed,,Invoice\n");
        var later = $"{WithType}{_id}-unknown,2026-03-15,k,P0,1,5.00,cancelled,,\n"
            + string.Concat(states.Select((state, i) => $"{_id},2026-03-14,k,P{i},1,5.00,{state}\n"));

        Assert.Equal(count, (await _api.ImportAsync(later)).CancelledSince);
        Assert.Equal(0, (await _api.ImportAsync(later)).CancelledSince);
    }

    [Fact]
    public async Task An_older_export_does_not_bring_back_a_cancelled_order()
    {
        await _api.ImportAsync($"{WithStatus}{_id},2026-03-14,k,MUG,1,5.00,cancelled,,\n");
        await _api.ImportAsync($"{WithStatus}{_id},2026-03-14,k,MUG,1,5.00,completed,,\n");

        var order = await ingestion.GetAsync($"/v1/orders/{_id}", "admin");
        Assert.Equal("cancelled", order.GetProperty("status").GetString());
    }

    [Fact]
    public async Task An_order_without_lines_is_cancelled_too()
    {
        var row = $"Order,Date,Customer ID,Total,Status\n{_id},2026-03-14,k,5.00,";
        await _api.ImportAsync(row + "completed\n");

        Assert.Equal(1, (await _api.ImportAsync(row + "canceled\n")).CancelledSince);
    }

    [Fact]
    public async Task A_preview_asks_what_is_ambiguous_and_imports_nothing()
    {
        var id = await _api.UploadAsync($"{Header}{_id},05/03/2026,k,MUG,2,5.00\n");

        var question = Assert.Single((await _api.PreviewAsync(id)).Preview!.Questions);
        await AssertRefusedAsync(409, "Answer the questions", _api.Http.PostAsync($"/v1/imports/{id}/start", null));
        var answers = new Dictionary<string, string> { [question.Id] = "day-first" };
        var ready = await _api.PreviewAsync(id, new { answers });

        Assert.Equal((ImportStates.Ready, 10m), (ready.State, ready.Report!.Revenue));
        Assert.Empty(await ReadDaysAsync(_id));
        await _api.RunAsync(id);
        Assert.Equal(["2026-03-05"], await ReadDaysAsync(_id));
    }

    [Fact]
    public async Task Rejected_rows_are_listed_and_can_be_corrected_and_imported()
    {
        var id = await _api.UploadAsync($"{Header}{_id}-1,2026-03-01,k,MUG,1,=five\n{_id}-1,2026-03-01,k,CAP,1,2.00\n"
            + $"{_id}-2,2099-03-01,k,MUG,1,5.00\n{_id}-3,2026-03-01,k,{_id},1,5.00\n");
        await _api.PreviewAsync(id, new { answers = new { period = "keep" } });

        var report = (await _api.RunAsync(id)).Report!;
        var rows = await _api.Http.GetFromJsonAsync<RejectedRow[]>($"/v1/imports/{id}/rejected");
        var csv = await _api.Http.GetStringAsync($"/v1/imports/{id}/rejected.csv");
        var corrected = await _api.ImportAsync(
            new StringBuilder(csv).Replace("'=five", "5.00").Replace("2099", "2026").ToString());

        Assert.Equal((1, 2, 1), (report.Tally.AcceptedEvents, report.Rejected, report.KeptBack));
        Assert.Empty(report.RejectedProducts);
        Assert.Equal([2, 3, 4], rows!.Select(row => row.Line));
        Assert.Equal((2, 12m, 0), (corrected.Tally.AcceptedEvents, corrected.Revenue, corrected.Rejected));
    }

    [Fact]
    public async Task An_interrupted_command_returns_to_its_import()
    {
        string[] files = [Write("shop.csv", ImportApi.Orders(_id, 3))];
        await Assert.ThrowsAsync<OperationCanceledException>(() => RunCommandAsync(files, stopAt: "Storing events"));

        var report = await RunCommandAsync(files);

        Assert.Equal((3, 0), (report.Tally.AcceptedEvents, report.Tally.DuplicateEvents));
        Assert.Equal("shop.json", Assert.Single(_folder.GetFiles("*.json")).Name);
    }

    [Fact]
    public async Task An_import_started_by_an_earlier_version_resumes_with_its_dates_and_ids()
    {
        string[] files = [Write("shop.csv", Header + "\"1,001\",2026-03-01,k,MUG,1,5.00\n")];
        await File.WriteAllTextAsync(
            ImportState.GetPath(_folder.FullName, files),
            $$"""{"Address":"{{ingestion.Service.Address}}","Shift":"70.00:00:00","Batches":{"0":{} } }""");

        await RunCommandAsync(files);

        Assert.Equal(["2026-05-10"], await ReadDaysAsync("1,001"));
    }

    [Fact]
    public async Task Dates_move_to_the_present_by_full_weeks()
    {
        await RunCommandAsync([Write("shop.csv", ImportApi.Orders(_id, 1))], moveToPresent: true);

        Assert.Equal(["2026-05-31"], await ReadDaysAsync($"{_id}-1"));
    }

    private static async Task AssertRefusedAsync(int status, string explanation, Task<HttpResponseMessage> request)
    {
        using var response = await request;
        Assert.Contains(explanation, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(status, (int)response.StatusCode);
    }

    private Task<long> CountAsync(string sql) => ingestion.ScalarAsync<long>(sql);

    private Task<IEnumerable<string>> ReadDaysAsync(string order) => ingestion.ColumnAsync(
        $"select (occurred_at at time zone 'UTC')::date::text from events where subject = '{order}'");

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }

    private Task<ImportReport> RunCommandAsync(string[] files, bool moveToPresent = false, string? stopAt = null)
    {
        var target = new IngestionTarget(ingestion.Service.Address, ServiceHost.GetKey("ingest"));
        var clock = new SetClock(new DateTimeOffset(2026, 6, 1, 0, 0, 0, TimeSpan.Zero));
        return new ShopImport(target, files, _folder.FullName, clock).RunAsync(
            new ShopSettings("GBP", "UTC"),
            moveToPresent,
            (stage, _, _) => new CancellationToken(stage == stopAt).ThrowIfCancellationRequested(),
            default);
    }
}
