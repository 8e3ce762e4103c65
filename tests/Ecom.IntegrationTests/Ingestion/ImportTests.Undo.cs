using System.Net;
using System.Text.Json.Nodes;
using Ecom.Import.Sending;
using Ecom.IntegrationTests.Connectors;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

public sealed partial class ImportTests
{
    [Fact]
    public async Task Undoing_keeps_what_arrived_before_or_after_in_another_way()
    {
        await TrackAsync("Order Completed", 1, 7);
        await TrackAsync("Order Completed", 2, 7);
        string[] states = ["cancelled", "refunded", "paid", "paid", "paid"];
        var report = await _api.ImportAsync(WithStatus + string.Concat(states.Select(
            (state, i) => $"{_id}-{i + 1},2026-03-01,{_id},MUG,1,50.00,{state},,\n")));
        await TrackAsync("Order Completed", 3, 7, isAccepted: false);
        await TrackAsync("Order Refunded", 4, 2);
        Assert.Equal(
            "cancelled 700 0, placed 700 5000, placed 5000 0, placed 5000 200, placed 5000 0", await ShowAsync(5));

        var undo = await _api.UndoAsync(report.ImportId);

        Assert.Equal("placed 700 0, placed 700 0, placed 700 0, missing  200, 404", await ShowAsync(5));
        Assert.Equal(5, undo.Orders);
        await _api.ImportAsync(ImportApi.Orders(_id, 5));
        Assert.Equal("placed 700 0, placed 700 0, placed 700 0, placed 500 200, placed 500 0", await ShowAsync(5));
    }

    [Fact]
    public async Task Undoing_a_wrong_import_lets_a_later_one_count()
    {
        var wrong = await _api.ImportAsync($"{Header}{_id}-1,2026-01-03,{_id}-buyer,MUG,9,5.00\n");
        var right = await _api.ImportAsync(ImportApi.Orders(_id, 1));

        Assert.Equal(right.ImportId, Assert.Single((await _api.UndoAsync(wrong.ImportId)).OtherImports));
        Assert.Equal("placed 500 0", await ShowAsync(1));
        await _api.UndoAsync(right.ImportId);

        Assert.Equal("404", await ShowAsync(1));
        Assert.Empty(await ingestion.ColumnAsync($"select key from import_journal where subject = 'order {_id}-1'"));
    }

    [Fact]
    public async Task A_refund_without_an_amount_waits_for_the_corrected_order()
    {
        var wrong = await _api.ImportAsync($"{Header}{_id}-1,2026-01-03,k,MUG,9,5.00\n");
        var properties = new { order_id = $"{_id}-1", refund_id = _id };
        await _api.Http.PostAsJsonAsync("/v1/track", new { @event = "Order Refunded", userId = _id, properties });
        Assert.Equal("placed 4500 4500", await ShowAsync(1));

        await _api.UndoAsync(wrong.ImportId);
        Assert.DoesNotContain("4500", await ShowAsync(1), StringComparison.Ordinal);
        await _api.ImportAsync(ImportApi.Orders(_id, 1));

        Assert.Equal("placed 500 500", await ShowAsync(1));
    }

    [Fact]
    public async Task The_refund_of_a_payment_moves_to_the_corrected_order()
    {
        var properties = new { payment_id = _id, refund_id = _id, total = 3, currency = "GBP", reported_by = "stripe" };
        await _api.Http.PostAsJsonAsync("/v1/track", new { @event = "Order Refunded", userId = _id, properties });
        var order = VendorSamples.WooOrder(VendorSamples.NewId()).With("transaction_id", _id);
        var wrong = await _api.ImportAsync(order.With("number", $"{_id}-1").ToJsonString());
        Assert.Equal("placed 1000 300", await ShowAsync(1));

        await _api.UndoAsync(wrong.ImportId);
        await _api.ImportAsync(order.With("number", $"{_id}-2").ToJsonString());

        Assert.Equal("404, placed 1000 300", await ShowAsync(2));
    }

    [Fact]
    public async Task Undoing_restores_products_except_for_later_changes()
    {
        var file = $"SKU,Name,Price,Stock\n{_id}-a,Wrong,99.00,1\n{_id}-b,New,3.00,1\n";
        var sql = $"select concat_ws(' ', name, price_minor, stock, active) from products where product_id ~ '{_id}'"
            + " order by product_id";
        await _api.Http.PutAsJsonAsync($"/v1/products/{_id}-a", new { name = "Jug", price = 6, stock = 5 });
        var report = await _api.ImportAsync(file);
        await _api.Http.PutAsJsonAsync($"/v1/products/{_id}-a", new { stock = 7 });
        await _api.Http.PutAsJsonAsync($"/v1/products/{_id}-a", new { stock = 8 });

        await _api.UndoAsync(report.ImportId);

        Assert.Equal(["Jug 600 8 t", "New f"], await ingestion.ColumnAsync(sql));
        await _api.ImportAsync(file);
        Assert.Equal(["Wrong 9900 1 t", "New 300 1 t"], await ingestion.ColumnAsync(sql));
    }

    [Fact]
    public async Task Undoing_brings_back_nothing_of_an_erased_customer()
    {
        using var admin = ingestion.Service.CreateClient("admin");
        await TrackAsync("Order Completed", 1, 7);
        var report =
            await _api.ImportAsync($"{Header}{_id}-1,2026-03-01,{_id},MUG,1,5\n{_id}-2,2026-03-01,{_id},MUG,1,5");
        (await admin.PostAsync($"/v1/customers/{_id}/erase", null)).EnsureSuccessStatusCode();
        Assert.Empty(await ingestion.ColumnAsync($"select key from import_journal where before ~ '{_id}'"));

        var undo = await _api.UndoAsync(report.ImportId);

        Assert.Equal((0, 1, "404, 404"), (undo.Orders, undo.Skipped, await ShowAsync(2)));
    }

    [Fact]
    public async Task Undoing_survives_a_restart_and_is_refused_while_running_or_a_second_time()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        var first = await ingestion.StartOnAsync(database);
        using var before = new ImportApi(first);
        var id = (await before.ImportAsync(ImportApi.Orders(_id, 400) + $"{_id}-0,2026-03-02,k,MUG,1,5.00")).ImportId;
        await using var connection = await source.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        await connection.ExecuteAsync($"select from orders where order_id = '{_id}-0' for update", null, default);
        await before.PostAsync($"/{id}/undo");
        await Eventually.ReadAsync(() => before.GetAsync(id!.Value), import => import.Undo!.Orders > 0);
        var queued = await before.PostAsync($"/{await before.UploadAsync(ImportApi.Orders("next", 1))}/start");
        await AssertRefusedAsync(before, queued.Id, "still running");
        await first.DisposeAsync();
        await transaction.RollbackAsync();

        await using var second = await ingestion.StartOnAsync(database);
        using var after = new ImportApi(second);
        await after.WaitAsync(queued.Id);

        Assert.Equal(401, (await after.WaitAsync(id!.Value)).Undo!.Orders);
        Assert.Equal(["next-1"], await source.QueryAsync<string>("select order_id from order_keys", null, default));
        await AssertRefusedAsync(after, id, "already been undone");

        static async Task AssertRefusedAsync(ImportApi api, Guid? import, string reason)
        {
            using var response = await api.Http.PostAsync($"/v1/imports/{import}/undo", null);
            Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
            Assert.Matches(reason, await response.Content.ReadAsStringAsync());
        }
    }

    [Fact]
    public async Task An_import_waits_until_its_warning_is_answered()
    {
        var id = await _api.UploadAsync(
            $"Order,Date,Customer ID,SKU,Quantity,Price,Order Total\n{_id}-1,2026-03-01,k,MUG,1,5.00,9.00\n");

        var started = await _api.RunAsync(id);
        var misspelt = await _api.PreviewAsync(id, new { answers = new { totals = "kepe" } });
        await _api.PreviewAsync(id, new { answers = new { totals = "keep" } });
        var report = (await _api.RunAsync(id)).Report!;

        Assert.Equal((ImportStates.NeedsInput, ImportStates.NeedsInput), (started.State, misspelt.State));
        Assert.Equal("shop.csv:totals", Assert.Single(started.Preview!.Questions).Id);
        Assert.Equal(("contradicted", 1), (report.Proof!.Verdict, report.Tally.AcceptedEvents));
    }

    [Fact]
    public async Task A_gift_card_of_an_earlier_catalogue_is_no_sale_and_a_negative_row_counts_once()
    {
        await _api.ImportAsync($"SKU,Name,Price,Gift Card\n{_id}-gift,Voucher,25,true\n");
        var file = $"Order,Date,Customer ID,Items,Order total\n{_id}-1,2026-03-01,k,\"1× {_id}-gift, 1× MUG\",50\n"
            + $"{_id}-1,2026-03-05,k,\"1× MUG, -1× MUG\",-25\n";

        var (first, second) = (await _api.ImportAsync(file), await _api.ImportAsync(file));

        using var admin = ingestion.Service.CreateClient("admin");
        var order = await admin.GetStringAsync($"/v1/orders/{_id}-1");
        Assert.Matches("gift_card|\"giftCard\":true", order);
        Assert.Equal((2, 0), (first.Tally.AcceptedEvents, second.Tally.AcceptedEvents));
        Assert.EndsWith("5000 2500", await ShowAsync(1), StringComparison.Ordinal);
    }

    private async Task TrackAsync(string @event, int order, int price, bool isAccepted = true)
    {
        var properties = new { order_id = $"{_id}-{order}", products = new[] { new { product_id = "MUG", price } } };
        var body = new { @event, userId = _id, timestamp = "2026-03-01T00:00:00Z", properties };
        Assert.Equal(isAccepted, (await _api.Http.PostAsJsonAsync("/v1/track", body)).IsSuccessStatusCode);
    }

    // Shows the status, total and refunded amount of the first orders.
    private async Task<string> ShowAsync(int count)
    {
        using var admin = ingestion.Service.CreateClient("admin");
        return string.Join(", ", await Task.WhenAll(Enumerable.Range(1, count).Select(async number =>
        {
            using var response = await admin.GetAsync($"/v1/orders/{_id}-{number}");
            var order = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
            return $"{order["status"]} {order["total"]?["amount"]} {order["refunded"]}".Trim();
        })));
    }
}
