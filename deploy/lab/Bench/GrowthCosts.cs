using System.Globalization;

namespace Ecom.Lab.Bench;

/// <summary>What everything cost with one length of history.</summary>
/// <param name="Events">Events that measuring added.</param>
/// <param name="BarePerSecond">How fast the machine was.</param>
/// <param name="Microseconds">Processor time of one of each kind.</param>
/// <param name="JobMilliseconds">How long each job took, on average.</param>
internal sealed record GrowthCosts(
    double Events,
    double BarePerSecond,
    IReadOnlyDictionary<string, double> Microseconds,
    IReadOnlyDictionary<string, double> JobMilliseconds)
{
    private const double MostGrowth = 1.2;

    // A job that finds nothing to do takes some milliseconds, more or less.
    private const double NoticedMilliseconds = 20;

    /// <summary>Jobs that took long enough to be compared.</summary>
    public string[] NoticedJobs() =>
        [.. JobMilliseconds.Where(job => job.Value >= NoticedMilliseconds).Select(job => job.Key)];

    /// <summary>These costs, with their growth since a shorter history.</summary>
    public BenchResult ToResult(double history, GrowthCosts before, string[] jobs)
    {
        var growth = Microseconds.ToDictionary(
            cost => cost.Key, cost => cost.Value / Math.Max(1, before.Microseconds[cost.Key]));
        var slower = JobMilliseconds.ToDictionary(
            job => $"the job {job.Key}",
            job => job.Value / Math.Max(NoticedMilliseconds, before.JobMilliseconds.GetValueOrDefault(job.Key)));
        return new BenchResult
        {
            Bench = "growth",
            Metrics = Microseconds
                .Select(cost => KeyValuePair.Create($"{cost.Key}CpuMicroseconds", Math.Round(cost.Value)))
                .Concat(jobs.Select(job => KeyValuePair.Create(
                    $"{job} ms", Math.Round(JobMilliseconds.GetValueOrDefault(job)))))
                .Prepend(KeyValuePair.Create("events", Math.Round(history)))
                .ToDictionary(),
            Yardstick = new Dictionary<string, double> { ["requestsPerSecond"] = Math.Round(BarePerSecond) },
            Ratio = Math.Round(growth.Values.Max(), 2),
            Notes =
            [
                "ratio: the largest growth of what is asked since the short history.",
                .. growth.Concat(slower).Where(one => one.Value > MostGrowth).Select(one => string.Create(
                    CultureInfo.InvariantCulture, $"{one.Key} costs {one.Value:N2} times as much.")),
            ],
        };
    }
}
