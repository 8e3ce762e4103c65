namespace Ecom.Lab.Bench;

/// <summary>What everything cost with one length of history.</summary>
/// <param name="Events">Length of the history.</param>
/// <param name="BarePerSecond">How fast the machine was.</param>
/// <param name="Microseconds">Processor time of one of each kind.</param>
/// <param name="JobMilliseconds">How long each job took, on average.</param>
internal sealed record GrowthCosts(
    double Events,
    double BarePerSecond,
    IReadOnlyDictionary<string, double> Microseconds,
    IReadOnlyDictionary<string, double> JobMilliseconds)
{
    private static readonly BenchTarget _growth = new(1.2, 1.05, AtLeast: false);

    // A job that finds nothing to do takes some milliseconds, more or less.
    private const double NoticedMilliseconds = 20;

    /// <summary>Jobs that also ran with a shorter history, and took long enough to be compared.</summary>
    public string[] NoticedJobs(GrowthCosts before) =>
    [
        .. JobMilliseconds.Keys.Intersect(before.JobMilliseconds.Keys)
            .Where(job => JobMilliseconds[job] >= NoticedMilliseconds),
    ];

    /// <summary>These costs, with their growth since a shorter history.</summary>
    public BenchResult ToResult(GrowthCosts before, string[] jobs)
    {
        var growth = Microseconds.ToDictionary(
            cost => cost.Key, cost => cost.Value / Math.Max(1, before.Microseconds[cost.Key]));
        var rows = growth.Select(cost => KeyValuePair.Create($"{cost.Key}Growth", cost.Value))
            .Concat(jobs.Select(job => KeyValuePair.Create(
                $"{job} growth", MillisecondsOf(job) / before.MillisecondsOf(job))))
            .ToDictionary(row => row.Key, row => Math.Round(row.Value, 2));
        return new BenchResult
        {
            Bench = "growth",
            Metrics = Microseconds
                .Select(cost => KeyValuePair.Create($"{cost.Key}CpuMicroseconds", Math.Round(cost.Value)))
                .Concat(jobs.Select(job => KeyValuePair.Create($"{job} ms", Math.Round(JobMilliseconds[job]))))
                .Concat(rows)
                .Prepend(KeyValuePair.Create("events", Math.Round(Events)))
                .ToDictionary(),
            Yardstick = new Dictionary<string, double> { ["requestsPerSecond"] = Math.Round(BarePerSecond) },
            Ratio = Math.Round(growth.Values.Max(), 2),
            Targets = rows.ToDictionary(row => row.Key, _ => _growth),
            Notes = ["ratio: the largest growth of what is asked since the short history."],
        };
    }

    private double MillisecondsOf(string job) => Math.Max(NoticedMilliseconds, JobMilliseconds[job]);
}
