using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Import.Sending;
using Ecom.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Ecom.UnitTests.Import;

/// <summary>Interrupted, repeated and corrected imports.</summary>
public sealed class ShopImportTests : IDisposable
{
    private const string Header = "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n";
    private static readonly Uri _address = new("http://127.0.0.1:1/");

    private readonly ShopFiles _files = new();
    private readonly Server _server = new();

    private string States => Path.Combine(_files.Folder, "imports");

    public void Dispose() => _files.Dispose();

    private Task<ImportReport> ImportAsync(string file, bool moveToPresent = false) =>
        new ShopImport(
            new IngestionGateway(new HttpClient(_server) { BaseAddress = _address }, TimeProvider.System),
            new FakeTimeProvider(ShopFiles.Now), States, onSent: history => SavedShop.Save(States, history))
            .RunAsync([file], _address, new ShopSettings("GBP", "UTC"), moveToPresent,
                (_, sent, _) => _server.Recorded = sent, default);

    private string Orders(int count) => _files.Write("shop.csv", Header + string.Concat(
        Enumerable.Range(1, count).Select(i => $"{i},90001,Mug,1,2026-03-01 10:00,5.00,k{i},France\n")));

    [Fact]
    public async Task An_interrupted_import_resumes_where_it_stopped()
    {
        var file = Orders(1_200);
        _server.FailsAfter = 2;
        await Assert.ThrowsAnyAsync<Exception>(() => ImportAsync(file));
        _server.FailsAfter = int.MaxValue;
        var before = _server.Received;

        var report = await ImportAsync(file);

        Assert.True(report.ResumedBatches > 0);
        Assert.Equal(1_200, _server.Received);
        Assert.True(before > 0);
        Assert.Equal((1_200, 0), (report.Tally.AcceptedEvents, report.Tally.DuplicateEvents));
        Assert.True(report.AddsUp);
        Assert.True(report.IsGood);
        Assert.Equal(["sent", "shop.json"], Directory.GetFiles(States).Select(Path.GetFileName).Order());
    }

    [Fact]
    public async Task The_command_of_the_first_release_keeps_ids_with_a_thousands_separator()
    {
        await ImportAsync(_files.Write("shop.csv", Header + "\"1,001\",90001,Mug,1,2026-03-01,5.00,k,France\n"));

        Assert.True(new SentOrders(States, _address.ToString()).Contains("online-retail-1,001"));
    }

    [Fact]
    public async Task An_import_that_a_full_disk_stopped_resumes_once_there_is_space()
    {
        var file = Orders(10);
        Directory.CreateDirectory(States);
        File.CreateSymbolicLink(Path.Combine(States, "shop.json.new"), FullDiskTests.Full);
        await Assert.ThrowsAsync<SetupException>(() => ImportAsync(file));

        var report = await ImportAsync(file);

        Assert.Equal((1, 10, 0), (report.ResumedBatches, report.Tally.AcceptedEvents, report.Tally.DuplicateEvents));
        Assert.NotNull(SavedShop.Load(States));
    }

    [Fact]
    public async Task An_import_started_by_an_earlier_version_resumes_with_its_dates_and_loses_nothing()
    {
        var file = Orders(10);
        Directory.CreateDirectory(States);
        var hash = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file)))[..16];
        File.WriteAllText(Path.Combine(States, $"{hash}.json"), """
            {"Address":"http://127.0.0.1:1/","Shift":"70.00:00:00","Products":{"AcceptedEvents":1},
             "Batches":{"0":{"AcceptedEvents":10,"AcceptedLines":10,"RejectedEvents":{},"RejectedLines":{}}}}
            """);

        var report = await ImportAsync(file);

        Assert.Equal(70, report.ShiftDays);
        Assert.Equal(10, _server.Received);
        Assert.Equal("2026-05-10T10:00:00Z", _server.Last.GetProperty("timestamp").GetString());
    }

    [Fact]
    public async Task A_second_import_is_all_duplicates_and_a_corrected_order_is_reported()
    {
        const string Lines = Header + "1,90001,Mug,1,2026-03-01,5.00,k,\n2,90001,Mug,1,2026-03-01,5.00,k,\n";
        await ImportAsync(_files.Write("a.csv", Lines));

        var report = await ImportAsync(_files.Write("b.csv", Lines + "2,90002,Tee,1,2026-03-01,5.00,k,\n"));

        Assert.Equal((0, 2, 1), (report.Tally.AcceptedEvents, report.Tally.DuplicateEvents, report.ChangedSince));
        Assert.True(report.IsGood);
    }

    [Fact]
    public async Task A_refund_that_has_grown_since_the_last_export_is_reported()
    {
        const string Row = """
            Name,Financial Status,Created at,Lineitem quantity,Lineitem name,Lineitem price,Total,Refunded Amount
            #1,partially_refunded,2026-03-14 10:00:00 +0000,1,Mug,20.00,20.00,
            """;
        await ImportAsync(_files.Write("march.csv", Row + "5.00\n"));

        Assert.Equal(1, (await ImportAsync(_files.Write("april.csv", Row + "8.00\n"))).ChangedSince);
    }

    [Theory]
    [InlineData("cancelled", "", 1)]
    [InlineData("8 - Storniert", "", 1)]
    [InlineData("completed", "2026-03-20", 1)]
    [InlineData("pending", "", 0)]
    [InlineData("failed", "", 0)]
    public async Task An_order_is_cancelled_if_a_later_export_shows_it_as_cancelled(string status, string on, int count)
    {
        const string Columns = "Order,Date,Customer,SKU,Quantity,Price,Status,Cancelled at\n";
        await ImportAsync(_files.Write("march.csv", Columns + "7,2026-03-14,k,MUG,1,5.00,completed,\n"));
        var later = _files.Write("april.csv", Columns + $"7,2026-03-14,k,MUG,1,5.00,{status},{on}\n"
            + $"8,2026-03-15,k,MUG,1,5.00,{status},{on}\n");

        var report = await ImportAsync(later);

        Assert.Equal((count, 1 + count), (report.CancelledSince, _server.Received));
        Assert.Equal(count == 1 ? "Order Cancelled" : "Order Completed", _server.Last.GetProperty("event").GetString());
        Assert.Equal("7", _server.Last.GetProperty("properties").GetProperty("order_id").GetString());
        Assert.Equal(0, (await ImportAsync(later)).CancelledSince);
    }

    [Theory]
    [InlineData("7,2026-03-14,k,MUG,1,5.00,void,Credit note\n")]
    [InlineData("7,2026-03-14,k,MUG,1,5.00,cancelled,\n7,2026-03-14,k,TEE,1,5.00,on hold,\n")]
    public async Task A_cancelled_line_or_credit_note_does_not_cancel_its_order(string rows)
    {
        const string Columns = "Order,Date,Customer,SKU,Quantity,Price,Status,Type\n";
        await ImportAsync(_files.Write("march.csv", Columns + "7,2026-03-14,k,MUG,1,5.00,completed,\n"));

        Assert.Equal(0, (await ImportAsync(_files.Write("april.csv", Columns + rows))).CancelledSince);
    }

    [Fact]
    public async Task An_order_without_lines_is_cancelled_too()
    {
        const string Row = "Order,Date,Customer,Total,Status\n7,2026-03-14,k,5.00,";
        await ImportAsync(_files.Write("march.csv", Row + "completed\n"));

        Assert.Equal(1, (await ImportAsync(_files.Write("april.csv", Row + "canceled\n"))).CancelledSince);
    }

    [Fact]
    public async Task Dates_shift_only_on_request_and_by_full_weeks()
    {
        var stayed = await ImportAsync(Orders(1));
        var moved = await ImportAsync(Orders(2), moveToPresent: true);

        Assert.Equal(0, stayed.ShiftDays);
        Assert.Equal(91, moved.ShiftDays);
    }

    [Fact]
    public async Task Rows_that_the_server_rejects_are_reported_with_its_reason()
    {
        _server.Rejects = "90002";
        var file = _files.Write(
            "a.csv", Header + "1,90001,Mug,1,2026-03-01,5.00,k,\n2,90002,Tee,1,2026-03-01,5.00,k,\n");

        var report = await ImportAsync(file);

        Assert.Equal((1, 1), (report.Rejected, report.Tally.RejectedEvents["no_rate"]));
        Assert.False(report.IsGood);
    }

    /// <summary>A fake server that accepts each message id once.</summary>
    private sealed class Server : HttpMessageHandler
    {
        private readonly HashSet<string> _known = [];
        private int _batches;

        public int FailsAfter { get; set; } = int.MaxValue;

        /// <summary>Gets or sets the number of events whose results the import has recorded.</summary>
        public int Recorded { get; set; }

        public string? Rejects { get; set; }

        public int Received => _known.Count;

        public JsonElement Last { get; private set; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellation)
        {
            var body = JsonElement.Parse(await request.Content!.ReadAsStringAsync(cancellation));
            lock (_known)
            {
                if (!body.TryGetProperty("batch", out var events))
                {
                    return Response(body.GetProperty("products").EnumerateArray().Select(_ => "accepted"));
                }

                if (_batches++ < FailsAfter)
                {
                    return Response(events.EnumerateArray().Select(GetStatus));
                }
            }

            // A failure drops the responses that are in flight.
            await Eventually.BeTrueAsync(() => Recorded >= Received || cancellation.IsCancellationRequested);
            cancellation.ThrowIfCancellationRequested();
            return new HttpResponseMessage(HttpStatusCode.Unauthorized);
        }

        private string GetStatus(JsonElement item)
        {
            Last = item;
            var isRejected = Rejects is { } part && item.GetRawText().Contains(part, StringComparison.Ordinal);
            return isRejected ? "rejected"
                : _known.Add(item.GetProperty("messageId").GetString()!) ? "accepted" : "duplicate";
        }

        private static HttpResponseMessage Response(IEnumerable<string> statuses) => new(HttpStatusCode.OK)
        {
            Content = new StringContent(
                JsonSerializer.Serialize(new
                {
                    results = statuses.Select(status =>
                        new { status, reason = status == "rejected" ? "no_rate" : null }).ToArray(),
                }),
                Encoding.UTF8,
                "application/json"),
        };
    }
}
