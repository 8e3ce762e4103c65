namespace Ecom.Lab.Bench;

/// <summary>
/// A measurement of the short-history system, and that of the long-history system taken right after it.
/// </summary>
internal readonly record struct Turn(double Short, double Long);

/// <summary>The costs measured with the short and the long history.</summary>
internal sealed record GrowthCosts
{
    // A job without work still takes a few milliseconds, so differences below this are noise.
    private const double NoticedMilliseconds = 20;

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
        var asked = Microseconds.ToDictionary(row => $"{row.Key}Growth", row => GrowthOf(row.Value, least: 1));
        var rows = asked
            .Concat(jobs.ToDictionary(job => $"{job.Key} growth", job => GrowthOf(job.Value, NoticedMilliseconds)))
            .ToDictionary();
        return new BenchResult
        {
            Bench = "growth",
            Metrics = Facts.ToDictionary(fact => fact.Key, fact => Math.Round(cost(fact.Value)))
                .Concat(Microseconds.ToDictionary(row => $"{row.Key}CpuMicroseconds", row => CostOf(row.Value)))
                .Concat(jobs.ToDictionary(job => $"{job.Key} ms", job => CostOf(job.Value)))
                .Concat(rows)
                .ToDictionary(),
            Yardstick = new Dictionary<string, double> { ["requestsPerSecond"] = Math.Round(cost(BarePerSecond)) },
            Ratio = asked.Values.Max(),
            Targets = rows.ToDictionary(row => row.Key, _ => _growth),
            Notes =
            [
                "ratio: the largest growth of a request's cost since the short history.",
                $"A job that takes less than {NoticedMilliseconds} ms counts as taking that.",
                .. JobMilliseconds.Where(job => job.Value.Count == 0)
                    .Select(job => $"Not compared: {job.Key} did not end within a turn in both systems."),
            ],
        };

        double CostOf(IReadOnlyList<Turn> turns) => Math.Round(Median.Of(turns.Select(cost)));

        // Compare within each round, because the machine's speed changes between rounds.
        double GrowthOf(IReadOnlyList<Turn> turns, double least) => Math.Round(
            Median.Of(turns.Select(turn => Math.Max(least, cost(turn)) / Math.Max(least, turn.Short))), 2);
    }
}
