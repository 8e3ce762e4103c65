using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures the delay from an event's HTTP request to its online feature under load. Probe events of new customers are
/// sent alongside a steady stream, and each is polled until its view is counted.
/// </summary>
internal sealed class FreshnessBench(SystemClient client, IngestionTarget target)
{
    private const double ProbesPerSecond = 20;
    private const int Lanes = 200;

    // Polling all waiting probes would add load that grows with the delay. Limiting concurrency can only overestimate a
    // time.
    private const int ReadConcurrency = 2;
    private const string Counter = "customer_views_30d";
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(3);

    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);
    private long _missing;

    /// <param name="load">The background load; a rate of 0 disables it.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<BenchResult> RunAsync(
        IngestOptions load, Action<string> report, CancellationToken cancellation)
    {
        report("reference: the bare endpoint, as often as probes, for 3 s");
        var bare = await BareEndpoint.MeasureAsync(
            client.Address("feature-store"), ProbesPerSecond, Lanes, cancellation);

        report($"{ProbesPerSecond} probes/s besides {load.Rate:N0} events/s for {load.Duration.TotalSeconds:0} s");
        using var background = new EventSender(target);
        using var probes = new EventSender(target);
        using var reader = client.Connect();
        using var turns = new SemaphoreSlim(ReadConcurrency);
        var noise = load.Rate == 0
            ? null
            : IngestBench.SendAsync(
                _run, load with { Duration = load.Duration + _warmUp }, background, cancellation);
        await Task.Delay(_warmUp, cancellation);
        var probed = await new OpenLoop(Lanes).RunAsync(
            ProbesPerSecond,
            load.Duration,
            (_, number, stopped) => ProbeAsync(probes, reader, turns, number, stopped),
            cancellation);
        var sent = noise is null ? null : await noise;
        await new Backlog(client).DrainAsync(report, cancellation);
        return ToResult(bare, probed, sent, background, probes);
    }

    private BenchResult ToResult(
        LoadRun bare, LoadRun probed, LoadRun? sent, EventSender background, EventSender probes) => new()
        {
            Bench = "freshness",
            Metrics = new Dictionary<string, double>
            {
                ["p50Ms"] = probed.LatenciesMs.At(0.50),
                ["p99Ms"] = probed.LatenciesMs.At(0.99),
                ["maxMs"] = probed.LatenciesMs.Max,
                ["probes"] = probed.Sent,
                ["unaccounted"] = Interlocked.Read(ref _missing),
                ["eventsPerSecond"] = sent is null ? 0 : Math.Round(background.Accepted / sent.Seconds),
                ["retries"] = background.Retries + probes.Retries,
            },
            Yardstick = new Dictionary<string, double> { ["p99Ms"] = bare.LatenciesMs.At(0.99) },
            Ratio = Math.Round(probed.LatenciesMs.At(0.99) / bare.LatenciesMs.At(0.99), 1),
            Targets = new Dictionary<string, BenchTarget>
            {
                ["p99Ms"] = new(1_000, 300, AtLeast: false),
                ["unaccounted"] = new(0, 0, AtLeast: false),
            },
            Notes = [.. new[] { probed.FellBehind, sent?.FellBehind }.OfType<string>()],
        };

    private async Task ProbeAsync(
        EventSender sender, HttpClient reader, SemaphoreSlim turns, long number, CancellationToken cancellation)
    {
        var customer = $"probe-{_run}-{number:D8}";
        await sender.SendAsync("v1/track", View(customer), 1, cancellation);
        var watch = Stopwatch.StartNew();
        await turns.WaitAsync(cancellation);
        try
        {
            while (!await IsCountedAsync(reader, customer, cancellation))
            {
                if (watch.Elapsed > _timeout)
                {
                    Interlocked.Increment(ref _missing);
                    return;
                }

                await Task.Delay(_poll, cancellation);
            }
        }
        finally
        {
            turns.Release();
        }
    }

    private async Task<bool> IsCountedAsync(HttpClient reader, string customer, CancellationToken cancellation)
    {
        var path = client.Address("feature-store", $"/v1/features/customer/{customer}?names={Counter}");
        var read = await reader.GetFromJsonAsync<JsonNode>(path, cancellation);
        return read?["features"]?[0]?["value"]?.GetValue<double>() >= 1;
    }

    private static byte[] View(string customer) => Encoding.UTF8.GetBytes($$$"""
        {"type":"track","event":"Product Viewed","messageId":"{{{customer}}}","userId":"{{{customer}}}",
        "timestamp":"{{{ViewBatch.EventTime(TimeProvider.System.GetUtcNow())}}}",
        "properties":{"product_id":"bench-001","price":9.99,"currency":"GBP"}}
        """);
}
