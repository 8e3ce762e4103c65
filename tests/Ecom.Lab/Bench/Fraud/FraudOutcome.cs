namespace Ecom.Lab.Bench.Fraud;

/// <summary>The measurements of a <see cref="FraudBench"/> run.</summary>
internal sealed record FraudOutcome
{
    private static readonly Dictionary<string, BenchTarget> _targets = new()
    {
        ["transactionsPerSecond"] = new(500, 1_000, AtLeast: true),
        ["p99Ms"] = new(50, 50, AtLeast: false),
        ["afterLoadP99Ms"] = new(50, 50, AtLeast: false),
        ["assessP99Ms"] = new(25, 25, AtLeast: false),
        ["scoringP99Us"] = new(200, 200, AtLeast: false),
        ["redisRoundTrips"] = new(2, 2, AtLeast: false),
        ["lost"] = new(0, 0, AtLeast: false),
        ["doubled"] = new(0, 0, AtLeast: false),
        ["off"] = new(0, 0, AtLeast: false),
        ["decisionsChanged"] = new(0, 0, AtLeast: false),
    };

    /// <summary>The reference speed on all cores, 10⁹ operations a second.</summary>
    public required double Gigaflops { get; init; }

    /// <summary>The bare endpoint, closed loop.</summary>
    public required LoadRun Bare { get; init; }

    /// <summary>The in-process scoring latencies in microseconds.</summary>
    public required Latencies Scoring { get; init; }

    /// <summary>HTTP requests at a fixed rate.</summary>
    public required LoadRun ByRequest { get; init; }

    /// <summary>Bus to bus at a fixed rate.</summary>
    public required LoadRun Open { get; init; }

    /// <summary>Bus to bus at the maximum rate.</summary>
    public required LoadRun Full { get; init; }

    /// <summary>Bus to bus at a fixed rate, in the minute after a history was loaded; null if not requested.</summary>
    public required LoadRun? AfterLoad { get; init; }

    /// <summary>The Redis round trips per unbatched payment.</summary>
    public required double Trips { get; init; }

    /// <summary>Processor seconds of each process while <see cref="Full"/> ran.</summary>
    public required IReadOnlyDictionary<string, double> Spent { get; init; }

    /// <summary>Processor seconds of everything else meanwhile.</summary>
    public required double OtherSeconds { get; init; }

    /// <summary>The number of payments confirmed by the broker or assessed over HTTP.</summary>
    public required long Payments { get; init; }

    /// <summary>The stored row counts of these payments.</summary>
    public required DecisionRows Rows { get; init; }

    /// <summary>The number of published payments without a published decision.</summary>
    public required long Missing { get; init; }

    /// <summary>The number of decisions that were published again.</summary>
    public required long Doubled { get; init; }

    /// <summary>Decisions that do not follow from their stored vectors.</summary>
    public required long Changed { get; init; }

    /// <summary>Whether a model was active.</summary>
    public required bool HasModel { get; init; }

    private double PerSecond => Full.Sent / Full.Seconds;

    public BenchResult ToResult() => new()
    {
        Bench = "fraud",
        Metrics = Metrics().Concat(MetricsAfterLoad()).ToDictionary(),
        Yardstick = new Dictionary<string, double>
        {
            ["gigaflops"] = Math.Round(Gigaflops),
            ["requestsPerSecond"] = Math.Round(Bare.Sent / Bare.Seconds),
        },
        Ratio = Math.Round(PerSecond * Bare.Seconds / Bare.Sent, 4),
        Processes = Spent.ToDictionary(
            process => process.Key,
            process => (IReadOnlyDictionary<string, double>)new Dictionary<string, double>
            {
                ["cpuMicrosecondsPerPayment"] = Math.Round(process.Value * 1e6 / Full.Sent),
            }),
        Targets = _targets.Where(target => AfterLoad is not null || target.Key != "afterLoadP99Ms").ToDictionary(),
        Notes =
        [
            .. new[] { Open.FellBehind, ByRequest.FellBehind, AfterLoad?.FellBehind }.OfType<string>(),
            .. HasModel ? Array.Empty<string>() : ["No model is active: rules decided alone."],
        ],
    };

    private KeyValuePair<string, double>[] MetricsAfterLoad() => AfterLoad is { LatenciesMs: var latencies }
        ? [new("afterLoadP50Ms", latencies.At(0.50)), new("afterLoadP99Ms", latencies.At(0.99))]
        : [];

    private Dictionary<string, double> Metrics() => new()
    {
        ["transactionsPerSecond"] = Math.Round(PerSecond),
        ["p50Ms"] = Open.LatenciesMs.At(0.50),
        ["p99Ms"] = Open.LatenciesMs.At(0.99),
        ["p999Ms"] = Open.LatenciesMs.At(0.999),
        ["assessP50Ms"] = ByRequest.LatenciesMs.At(0.50),
        ["assessP99Ms"] = ByRequest.LatenciesMs.At(0.99),
        ["scoringP50Us"] = Scoring.At(0.50),
        ["scoringP99Us"] = Scoring.At(0.99),
        ["redisRoundTrips"] = Trips,
        ["saturatedP50Ms"] = Full.LatenciesMs.At(0.50),
        ["saturatedP99Ms"] = Full.LatenciesMs.At(0.99),
        ["payments"] = Payments,
        ["lost"] = Missing + Math.Max(0, Payments - Rows.Decisions),
        ["doubled"] = Doubled + Math.Max(0, Rows.Decisions - Payments),
        ["off"] = Rows.Uncounted,
        ["decisionsChanged"] = Changed,
        ["alertedPercent"] = Math.Round(100.0 * Rows.Alerts / Payments, 2),
        ["cpuMicrosecondsPerPayment"] = Math.Round(Spent.Values.Sum() * 1e6 / Full.Sent),
        ["coresOfOthers"] = Math.Round(OtherSeconds / Full.Seconds, 2),
    };
}
