namespace Ecom.Lab.Bench;

/// <summary>One figure of the system with the short history, and of that with the long one right after it.</summary>
internal readonly record struct Turn(double Short, double Long);

/// <summary>What everything cost with the two lengths of history.</summary>
internal sealed record GrowthCosts
{
    // A job that finds nothing to do takes some milliseconds, more or less.
    private const double NoticedMilliseconds = 20;

    private static readonly BenchTarget _growth = new(1.2, 1.05, AtLeast: false);

    /// <summary>What was found once and has no bar, such as the length of the history.</summary>
    public required IReadOnlyDictionary<string, Turn> Facts { get; init; }

    /// <summary>How fast the machine was.</summary>
    public required Turn BarePerSecond { get; init; }

    /// <summary>Processor time of one of each kind.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyList<Turn>> Microseconds { get; init; }

    /// <summary>How long each job took on average, in the turns in which it ended in both systems.</summary>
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
                "ratio: the largest growth of what is asked since the short history.",
                $"A job that takes less than {NoticedMilliseconds} ms counts as taking that.",
                .. JobMilliseconds.Where(job => job.Value.Count == 0)
                    .Select(job => $"Not compared: {job.Key} did not end within a turn in both systems."),
            ],
        };

        double CostOf(IReadOnlyList<Turn> turns) => Math.Round(Median.Of(turns.Select(cost)));

        // Each turn is compared with itself: the machine's speed changes from one to the next.
        double GrowthOf(IReadOnlyList<Turn> turns, double least) => Math.Round(
            Median.Of(turns.Select(turn => Math.Max(least, cost(turn)) / Math.Max(least, turn.Short))), 2);
    }
}
