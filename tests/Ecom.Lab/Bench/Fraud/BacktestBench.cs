using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Ecom.Algorithms.Numerics;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench.Fraud;

/// <summary>
/// Benchmarks the back-test of a rule version over stored decisions, in a temporary system. A few thousand payments are
/// decided, then their rows are copied to the requested count and labelled.
/// </summary>
internal sealed class BacktestBench
{
    private const int Decided = 5_000;
    private const int InFlight = 128;
    private const int Rules = 30;
    private const string Service = "fraud";
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(30);

    /// <param name="payments">Stored decisions, rounded up to whole copies.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public static async Task<BenchResult> RunAsync(int payments, Action<string> report, CancellationToken cancellation)
    {
        var options = new FaultOptions { Folder = Repository.FaultInstance };
        var gigaflops = MatrixBenchmark.MeasureGigaflops(Environment.ProcessorCount);
        try
        {
            report("starting a system for this run alone");
            using var trial = await TrialSystem.StartAsync(options, _ => { }, cancellation);
            var run = RandomNumberGenerator.GetHexString(8, lowercase: true);
            await using var rules = new BenchRules(trial.Client, run);
            using var author = trial.ConnectAs("fraud-team");
            author.Timeout = _timeout;
            await rules.StartAsync(Rules, author, cancellation);
            report($"{Decided:N0} payments are decided");
            await DecideAsync(trial, run, cancellation);
            var stored = await DecisionCopies.MultiplyAsync(trial, Decided, payments, report, cancellation);
            report($"back-test over {stored:N0} decisions");
            return await MeasureAsync(trial, author, gigaflops, cancellation);
        }
        finally
        {
            await EcomSystem.RemoveAsync(options.Folder, CancellationToken.None);
        }
    }

    private static async Task DecideAsync(TrialSystem trial, string run, CancellationToken cancellation)
    {
        var (stream, now) = (new PaymentStream(run, seed: 1), TimeProvider.System.GetUtcNow());
        await using var bus = await PaymentBus.OpenAsync(trial.Broker, cancellation);
        await Parallel.ForEachAsync(
            Enumerable.Range(0, Decided),
            new ParallelOptions { MaxDegreeOfParallelism = InFlight, CancellationToken = cancellation },
            async (number, stopped) => await bus.DecideAsync(stream.Past(number, now), stopped));
    }

    private static async Task<BenchResult> MeasureAsync(
        TrialSystem trial, HttpClient author, double gigaflops, CancellationToken cancellation)
    {
        var now = TimeProvider.System.GetUtcNow();
        var drafted = await PostAsync("/v1/rules", new
        {
            code = "bench_backtest",
            when = "amount > 2000 and (customer_payments_7d >= 1 or device_customers_7d_with_this >= 2)",
            weight = 0.6,
            text = "{value} is a lot.",
        });
        var meter = new CpuMeter(trial.Instance);
        meter.Start();
        var watch = Stopwatch.StartNew();
        var result = (await PostAsync(
            $"/v1/rules/bench_backtest/versions/{drafted["version"]}/backtest",
            new { from = now.AddYears(-20), to = now }))["result"]!;
        var seconds = watch.Elapsed.TotalSeconds;
        var spent = meter.Stop(out var others);
        return ToResult(result, seconds, spent, others, gigaflops);

        async Task<JsonNode> PostAsync(string path, object body)
        {
            using var response = await author.PostAsJsonAsync(trial.Client.Address(Service, path), body, cancellation);
            return response.IsSuccessStatusCode
                ? (await response.Content.ReadFromJsonAsync<JsonNode>(cancellation))!
                : throw new SetupException($"{path}: {await response.Content.ReadAsStringAsync(cancellation)}");
        }
    }

    private static BenchResult ToResult(
        JsonNode result, double seconds, IReadOnlyDictionary<string, double> spent, double others, double gigaflops)
    {
        var payments = result["payments"]!.GetValue<double>();
        return new BenchResult
        {
            Bench = "fraud backtest",
            Metrics = new Dictionary<string, double>
            {
                ["transactions"] = payments,
                ["seconds"] = Math.Round(seconds, 1),
                ["transactionsPerSecond"] = Math.Round(payments / seconds),
                ["held"] = result["held"]!.GetValue<double>(),
                ["knownFrauds"] = result["knownNow"]!["frauds"]!.GetValue<double>(),
                ["withoutRules"] = result["withoutRules"]!.GetValue<double>(),
                ["coresOfOthers"] = Math.Round(others / seconds, 2),
            },
            Yardstick = new Dictionary<string, double> { ["gigaflops"] = Math.Round(gigaflops) },
            Ratio = Math.Round(payments / seconds / gigaflops),
            Processes = spent.ToDictionary(
                process => process.Key,
                process => (IReadOnlyDictionary<string, double>)new Dictionary<string, double>
                {
                    ["cpuSeconds"] = Math.Round(process.Value, 1),
                }),
            Targets = new Dictionary<string, BenchTarget>
            {
                ["transactionsPerSecond"] = new(1_750_000 / 120.0, 1_750_000 / 120.0, AtLeast: true),
            },
        };
    }
}
