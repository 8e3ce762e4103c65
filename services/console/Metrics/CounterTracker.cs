namespace Ecom.Console.Metrics;

/// <summary>Turns the growing totals of a service's processes into samples.</summary>
/// <remarks>
/// Behind a load balancer, each reading comes from any of the replicas. It is compared with the last reading of the
/// same process, so the samples add up to the work of all replicas.
/// </remarks>
internal sealed class CounterTracker
{
    private static readonly TimeSpan _maxAge = TimeSpan.FromMinutes(30);

    private readonly List<(string Instance, MetricSample Totals)> _readings = [];

    /// <summary>Returns what the process did since its last reading, or null if there is none to compare.</summary>
    public MetricSample? Next(string instance, MetricSample totals)
    {
        _readings.RemoveAll(reading => totals.At - reading.Totals.At > _maxAge || totals.At <= reading.Totals.At);
        var earlier = _readings.FindLast(reading => reading.Instance == instance).Totals;
        var sample = earlier is not null && totals.Since(earlier) is { } change
            ? change with { Seconds = (totals.At - _readings[^1].Totals.At).TotalSeconds }
            : null;
        _readings.Add((instance, totals));
        return sample;
    }
}
