namespace Ecom.Console.Metrics;

/// <summary>What a service did in a period.</summary>
internal sealed record MetricSample
{
    /// <summary>The upper bounds of the latency buckets in seconds. The services' histogram has all of them.</summary>
    public static IReadOnlyList<double> Bounds { get; } =
        [0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

    public string Service { get; init; } = "";

    public DateTimeOffset At { get; init; }

    /// <summary>The length of the period.</summary>
    public double Seconds { get; init; }

    public double Requests { get; init; }

    public double Errors { get; init; }

    /// <summary>The number of requests that took at most each of the <see cref="Bounds"/>.</summary>
    public double[] LatencyBuckets { get; init; } = [];

    public double Accepted { get; init; }

    public double Rejected { get; init; }

    public double Published { get; init; }

    /// <summary>The most messages seen waiting in the outbox.</summary>
    public double Outbox { get; init; }

    /// <summary>The most failed messages seen waiting for an operator.</summary>
    public double Failed { get; init; }

    /// <summary>Subtracts earlier totals. Returns null if a counter fell, because the process has restarted.</summary>
    public MetricSample? Since(MetricSample earlier) =>
        Combine(earlier, -1) is { Requests: >= 0, Errors: >= 0, Accepted: >= 0, Rejected: >= 0, Published: >= 0 } change
            ? change
            : null;

    public MetricSample Add(MetricSample other) =>
        Combine(other, 1) with { Outbox = Math.Max(Outbox, other.Outbox), Failed = Math.Max(Failed, other.Failed) };

    /// <summary>Estimates a quantile of the latency in milliseconds, by interpolating within its bucket.</summary>
    public double? GetLatency(double quantile)
    {
        if (Requests == 0)
        {
            return null;
        }

        var rank = quantile * Requests;
        var (lower, below) = (0.0, 0.0);
        foreach (var (upper, count) in Bounds.Zip(LatencyBuckets))
        {
            if (count >= rank)
            {
                return Math.Round(1_000 * double.Lerp(lower, upper, (rank - below) / (count - below)), 2);
            }

            (lower, below) = (upper, count);
        }

        return 1_000 * lower;
    }

    private MetricSample Combine(MetricSample other, int sign) => this with
    {
        Seconds = Seconds + (sign * other.Seconds),
        Requests = Requests + (sign * other.Requests),
        Errors = Errors + (sign * other.Errors),
        LatencyBuckets = [.. LatencyBuckets.Zip(other.LatencyBuckets, (own, theirs) => own + (sign * theirs))],
        Accepted = Accepted + (sign * other.Accepted),
        Rejected = Rejected + (sign * other.Rejected),
        Published = Published + (sign * other.Published),
    };
}
