using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench;

/// <summary>The run counts and total durations of all services' jobs since the services started.</summary>
/// <param name="Runs">Seconds and number of runs, by service and job.</param>
internal sealed partial record JobTimes(IReadOnlyDictionary<string, (double Seconds, double Count)> Runs)
{
    public static async Task<JobTimes> ReadAsync(SystemClient client, CancellationToken cancellation)
    {
        using var http = client.Connect();
        var runs = new Dictionary<string, (double Seconds, double Count)>();
        foreach (var service in ServiceDefinition.All)
        {
            var metrics = await http.GetStringAsync(client.Address(service.Name, "/metrics"), cancellation);
            foreach (var (job, seconds, count) in Read(metrics))
            {
                runs[$"{service.Name} {job}"] = (seconds, count);
            }
        }

        return new JobTimes(runs);
    }

    /// <summary>Mean milliseconds of the runs since an earlier reading; jobs that have not run are left out.</summary>
    public IReadOnlyDictionary<string, double> MeansSince(JobTimes earlier) => Runs
        .Select(run => (run.Key, Before: earlier.Runs.GetValueOrDefault(run.Key), Now: run.Value))
        .Where(run => run.Now.Count > run.Before.Count)
        .ToDictionary(
            run => run.Key,
            run => 1_000 * (run.Now.Seconds - run.Before.Seconds) / (run.Now.Count - run.Before.Count));

    /// <summary>Parses the job timings in a <c>/metrics</c> response.</summary>
    internal static IEnumerable<(string Job, double Seconds, double Count)> Read(string metrics) =>
        Line().Matches(metrics)
            .GroupBy(line => line.Groups["job"].Value)
            .Select(job => (job.Key, Sum(job, "sum"), Sum(job, "count")));

    private static double Sum(IEnumerable<Match> lines, string part) => lines
        .Where(line => line.Groups["part"].Value == part)
        .Sum(line => double.Parse(line.Groups["value"].Value, CultureInfo.InvariantCulture));

    [GeneratedRegex(
        """^ecom_jobs_duration_seconds_(?<part>sum|count)\{.*ecom_job_name="(?<job>[^"]+)".*\} (?<value>\S+)""",
        RegexOptions.Multiline)]
    private static partial Regex Line();
}
