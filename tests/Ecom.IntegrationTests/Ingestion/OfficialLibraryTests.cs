using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Logging;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Tests the official Segment and RudderStack libraries, configured with only an address and a key.</summary>
public sealed class OfficialLibraryTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>, IAsyncLifetime
{
    private static readonly string _folder = Path.Combine(Repository.Root, "tests", "libraries");

    private static readonly string[] _spec =
    [
        .. JsonNode.Parse(File.ReadAllText(Path.Combine(_folder, "spec.json")))!["events"]!
            .AsArray().GetValues<string>(),
    ];

    // A browser key may not send these events.
    private static readonly string[] _serverOnly = ["Order Cancelled", "Order Completed", "Order Refunded"];

    private readonly KeyFile _keys = new KeyFile()
        .With("browser", ["collect"], ["http://127.0.0.1:*"])
        .With("server", ["ingest"]);

    private readonly ConcurrentQueue<string> _reports = [];
    private ServiceHost _service = null!;
    private NpgsqlDataSource _database = null!;
    private WebApplication _pages = null!;

    public async Task InitializeAsync()
    {
        (_service, _database) = await ingestion.StartIsolatedAsync(null, ("Keys:Path", _keys.Path));
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        _pages = builder.Build();
        _pages.Urls.Add("http://127.0.0.1:0");
        _pages.UseStaticFiles(new StaticFileOptions { FileProvider = new PhysicalFileProvider(_folder) });
        _pages.MapPost("/report", async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            _reports.Enqueue(await reader.ReadToEndAsync());
        });
        await _pages.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await _pages.DisposeAsync();
        await _service.DisposeAsync();
        await _database.DisposeAsync();
        _keys.Dispose();
    }

    [Fact]
    public async Task Segment_in_node_sends_each_event_once_and_reports_rejections()
    {
        var start = new ProcessStartInfo("node", [Path.Combine(_folder, "segment.js"), Address, "server"]);

        var reports = (await ExternalCommand.TryRunAsync(start, _ => { }, default)).Output.Trim().Split('\n');

        var sent = Reported("sent", reports);
        Assert.Equal(_spec.Order(), sent.Select(one => one.Name).Order());
        await AssertLogHoldsAsync(sent);
        Assert.Equal(["failed [422] Unprocessable Entity", "failed [401] Unauthorized"], reports[_spec.Length..]);
    }

    [Fact]
    public async Task Segment_in_a_page_sends_each_event_once_and_reports_rejections()
    {
        await using var browser = Open("segment.html");

        var reports = await ReportsAsync(_spec.Length + 2);

        var sent = Reported("sent", reports);
        Assert.Equal(
            _spec.Except(_serverOnly).Concat(["identify", "page"]).Order(), sent.Select(one => one.Name).Order());
        await AssertLogHoldsAsync(sent);
        Assert.Equal(_serverOnly, Reported("failed", reports).Select(one => one.Name).Order());
        Assert.Empty(await ReadAsync("select customer_id from identities"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("&beacon")]
    public async Task RudderStack_in_a_page_sends_each_event_once_and_reports_only_rejections_as_errors(
        string transport)
    {
        await using var browser = Open("rudderstack.html", transport);
        var calls = _spec.Length + 1;

        // A beacon gets no response.
        var failures = transport.Length == 0 ? _serverOnly.Length : 0;
        await Eventually.ReadAsync(
            async () => (await ReadAsync("select kind from events union all select kind from rejections")).Count(),
            validated => validated >= calls);
        var reports = await ReportsAsync(calls + failures);

        var taken = Reported("sent", reports);
        var rejected = taken.Where(one => _serverOnly.Contains(one.Name)).ToArray();
        Assert.Equal(_spec.Append("page").Order(), taken.Select(one => one.Name).Order());
        await AssertLogHoldsAsync(taken.Except(rejected));
        Assert.Equal(
            ["PageViewed", "ProductViewed"],
            await ReadAsync("select kind from events where kind like 'P%Viewed' order by kind"));
        Assert.Equal(
            rejected.Select(one => $"{one.MessageId} public_key").Order(),
            (await ReadAsync("select message_id || ' ' || reason from rejections")).Order());
        var errors = reports.Where(one => one.StartsWith("error ", StringComparison.Ordinal)).ToArray();
        Assert.Equal(failures, errors.Length);
        Assert.All(errors, error => Assert.Contains("status 422", error, StringComparison.Ordinal));
        Assert.All(rejected.Take(failures), one =>
            Assert.Single(errors, error => error.Contains(one.MessageId, StringComparison.Ordinal)));
    }

    // The scripts print one line per event: the outcome that the library reported, the message id and the name.
    private static (string MessageId, string Name)[] Reported(string outcome, string[] reports) =>
        [.. reports.Select(line => line.Split(' ', 3)).Where(one => one[0] == outcome).Select(one => (one[1], one[2]))];

    // A refund from before its order's cancellation also corrects that cancellation, which is logged as a change.
    private async Task AssertLogHoldsAsync(IEnumerable<(string MessageId, string Name)> sent) => Assert.Equal(
        sent.Select(one => one.MessageId).Order(),
        (await ReadAsync("select message_id from events where kind <> 'OrderChanged'")).Order());

    private Task<string[]> ReportsAsync(int lines) =>
        Eventually.ReadAsync(() => Task.FromResult(_reports.ToArray()), reports => reports.Length >= lines);

    private string Address => _service.Address.GetLeftPart(UriPartial.Authority);

    private Browser Open(string page, string more = "") =>
        Browser.Open(new Uri($"{_pages.Urls.First()}/{page}#key=browser&address={Address}{more}"));

    private async Task<IEnumerable<string>> ReadAsync(string sql)
    {
        await using var connection = await _database.OpenConnectionAsync();
        return await connection.QueryAsync<string>(sql);
    }
}
