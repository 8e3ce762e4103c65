namespace Ecom.Lab.Bench;

/// <summary>
/// A measurement of the short-history system, and that of the long-history system taken right after it.
/// </summary>
internal readonly record struct Turn(double Short, double Long);

/// <summary>The costs measured with the short and the long history.</summary>
internal sealed record GrowthCosts
{
    // A job without work still takes a few milliseconds, so differences below this are noise.
    private const double MinMilliseconds = 20;

    private static readonly BenchTarget _growth = new(1.2, 1.05, AtLeast: false);

    /// <summary>Single measurements without a target, such as the length of the history.</summary>
    public required IReadOnlyDictionary<string, Turn> Facts { get; init; }

    /// <summary>The reference request rate of the machine.</summary>
    public required Turn BarePerSecond { get; init; }

    /// <summary>The CPU time per operation, by kind.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyList<Turn>> Microseconds { get; init; }

    /// <summary>The mean duration of each job, in the rounds in which it finished in both systems.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyList<Turn>> JobMilliseconds { get; init; }

    /// <summary>The result of the short history, and that of the long one.</summary>
    public BenchResult[] ToResults() => [ToResult(turn => turn.Short), ToResult(turn => turn.Long)];

    private BenchResult ToResult(Func<Turn, double> cost)
    {
        var jobs = JobMilliseconds.Where(job => job.Value.Count > 0).OrderBy(job => job.Key, StringComparer.Ordinal);
        var requests = Microseconds.ToDictionary(row => $"{row.Key}Growth", row => MedianGrowth(row.Value, min: 1));
        var rows = requests
            .Concat(jobs.ToDictionary(job => $"{job.Key} growth", job => MedianGrowth(job.Value, MinMilliseconds)))
            .ToDictionary();
        return new BenchResult
        {
            Bench = "growth",
            Metrics = Facts.ToDictionary(fact => fact.Key, fact => Math.Round(cost(fact.Value)))
                .Concat(Microseconds.ToDictionary(row => $"{row.Key}CpuMicroseconds", row => MedianCost(row.Value)))
                .Concat(jobs.ToDictionary(job => $"{job.Key} ms", job => MedianCost(job.Value)))
                .Concat(rows)
                .ToDictionary(),
            Yardstick = new Dictionary<string, double> { ["requestsPerSecond"] = Math.Round(cost(BarePerSecond)) },
            Ratio = requests.Values.Max(),
            Targets = rows.ToDictionary(row => row.Key, _ => _growth),
            Notes =
            [
                "ratio: the largest growth of a request's cost since the short history.",
                $"A job that takes less than {MinMilliseconds} ms counts as taking that.",
                .. JobMilliseconds.Where(job => job.Value.Count == 0)
                    .Select(job => $"Not compared: {job.Key} did not end within a turn in both systems."),
            ],
        };

        double MedianCost(IReadOnlyList<Turn> turns) => Math.Round(Median.Compute(turns.Select(cost)));

        // Compare within each round, because the machine's speed changes between rounds.
        double MedianGrowth(IReadOnlyList<Turn> turns, double min) => Math.Round(
            Median.Compute(turns.Select(turn => Math.Max(min, cost(turn)) / Math.Max(min, turn.Short))), 2);
    }
}
