using System.Diagnostics;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;
using Npgsql;

namespace Ecom.Lab.Bench.Analytics;

/// <summary>Benchmarks the reports of an <see cref="AnalyticsShop"/> in a temporary system.</summary>
internal sealed class AnalyticsBench(TrialSystem trial, Action<string> report)
{
    private const string Service = "analytics";
    private const int Repetitions = 3;
    private const int SentOrders = 10;
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(10);

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();
    private double _maxResidentMiB;

    public static async Task<BenchResult> RunAsync(
        FaultOptions options, int orders, Action<string> report, CancellationToken cancellation)
    {
        try
        {
            report("starting a temporary system");
            using var trial = await TrialSystem.StartAsync(options, _ => { }, cancellation);
            return await new AnalyticsBench(trial, report).MeasureAsync(orders, cancellation);
        }
        finally
        {
            await EcomSystem.RemoveAsync(options.Folder, CancellationToken.None);
        }
    }

    private async Task<BenchResult> MeasureAsync(int orders, CancellationToken cancellation)
    {
        await using var database = await trial.OpenDatabaseAsync(cancellation);
        report($"storing {orders:N0} orders, {4 * orders:N0} visits and {2 * orders:N0} searches");
        await AnalyticsShop.FillAsync(database, orders, _now, cancellation);
        report("waiting for the blocks of past days");
        await using var stale = new NpgsqlCommand("select count(*) from stale_days where day < current_date", database);
        await WaitAsync(async () => await stale.ExecuteScalarAsync(cancellation) is 0L, cancellation);

        report("timing the reports");
        List<(string Kind, string Path, double Ms)> times = [];
        foreach (var (kind, path) in AnalyticsRequests.List(DateOnly.FromDateTime(_now.UtcDateTime)))
        {
            times.Add((kind, path, await TimeAsync(() => GetAsync(path, cancellation))));
        }

        await using var sum = new NpgsqlCommand("select sum(gross) from sale_lines", database) { CommandTimeout = 0 };
        var scanMs = await TimeAsync(() => sum.ExecuteScalarAsync(cancellation));
        var metrics = times.GroupBy(time => time.Kind, time => time.Ms)
            .ToDictionary(kind => $"{kind.Key}MaxMs", kind => kind.Max());
        var targets = metrics.Keys.ToDictionary(name => name, _ => new BenchTarget(300, 300, AtLeast: false));
        return new BenchResult
        {
            Bench = Service,
            Metrics = new Dictionary<string, double>(metrics)
            {
                ["medianMs"] = Median.Compute(times.Select(time => time.Ms)),
                ["orderDelayMaxMs"] = await MeasureOrderDelayAsync(cancellation),
                ["residentMaxMiB"] = Math.Round(_maxResidentMiB),
            },
            Yardstick = new Dictionary<string, double> { ["sqlSumOfLinesMs"] = scanMs },
            Ratio = Math.Round(metrics.Values.Max() / scanMs, 2),
            Targets = new Dictionary<string, BenchTarget>(targets)
            {
                ["orderDelayMaxMs"] = new(5_000, 5_000, AtLeast: false),
                ["residentMaxMiB"] = new(200, 200, AtLeast: false),
            },
            Notes =
            [
                $"Each of the {times.Count} requests counts with the median of {Repetitions} runs. The slowest are:",
                .. times.OrderByDescending(time => time.Ms).Take(10).Select(time => $"{time.Ms} ms: {time.Path}"),
            ],
        };
    }

    private async Task<double> MeasureOrderDelayAsync(CancellationToken cancellation)
    {
        report("sending orders");
        var maxMs = 0L;
        for (var sent = 1; sent <= SentOrders; sent++)
        {
            var products = new[] { new { product_id = "sent", quantity = 1, price = 10 } };
            var properties = new { order_id = $"sent-{sent}", currency = "GBP", total = 10, products };
            var order = new { @event = "Order Completed", messageId = $"sent-{sent}", userId = "buyer", properties };
            var watch = Stopwatch.StartNew();
            await trial.Client.PostAsync("ingestion", "/v1/track", order, cancellation);
            await WaitAsync(async () => await CountAsync() == sent, cancellation);
            maxMs = Math.Max(maxMs, watch.ElapsedMilliseconds);
        }

        return maxMs;

        async Task<int> CountAsync() =>
            (int)(await trial.GetAsync(Service, "/v1/stats?filter=product:sent", cancellation))["totals"]!["orders"]!;
    }

    private async Task GetAsync(string path, CancellationToken cancellation) =>
        _ = await trial.Client.GetAsync(Service, path, cancellation)
            ?? throw new SetupException($"{path} was not found.");

    private async Task<double> TimeAsync(Func<Task> run)
    {
        List<double> times = [];
        while (times.Count < Repetitions)
        {
            var watch = Stopwatch.StartNew();
            await run();
            times.Add(Math.Ceiling(watch.Elapsed.TotalMilliseconds));
        }

        var resident = ProcessTree.Read(trial.Instance)[Service].Max(id => FootprintBench.Read(id).Resident);
        _maxResidentMiB = Math.Max(_maxResidentMiB, resident);
        return Median.Compute(times);
    }

    private async Task WaitAsync(Func<Task<bool>> isDone, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        while (!await isDone())
        {
            if (watch.Elapsed > _timeout)
            {
                throw new SetupException($"{Service} has not caught up.\n{trial.Instance.LogTail(Service)}");
            }

            await Task.Delay(50, cancellation);
        }
    }
}
