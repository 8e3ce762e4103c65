using System.Diagnostics;

namespace Ecom.Lab.Bench;

/// <summary>Sends requests on a fixed schedule, whether or not earlier ones have completed.</summary>
/// <remarks>
/// Latency is measured from the scheduled time, so it includes waiting for a free lane, even for requests that were
/// never sent. Late requests may start up to two seconds after the end, so that a final pause of the machine does not
/// count against the system. At a rate of 0 the loop is closed: each lane sends as soon as it has its response.
/// </remarks>
/// <param name="lanes">The maximum number of requests in flight.</param>
internal sealed class OpenLoop(int lanes)
{
    private static readonly TimeSpan _minDelay = TimeSpan.FromMilliseconds(1);

    /// <summary>How long after the end late requests may still start.</summary>
    public TimeSpan Lateness { get; init; } = TimeSpan.FromSeconds(2);

    /// <param name="perSecond">Requests per second; 0 for unlimited.</param>
    /// <param name="duration">The period over which requests are scheduled.</param>
    /// <param name="request">
    /// Sends one request and waits for its response. Receives the lane, which handles one request at a time, and the
    /// request number.
    /// </param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<LoadRun> RunAsync(
        double perSecond,
        TimeSpan duration,
        Func<int, long, CancellationToken, Task> request,
        CancellationToken cancellation)
    {
        var end = perSecond > 0 ? duration + Lateness : duration;
        var watch = Stopwatch.StartNew();
        var next = -1L;
        var latencies = await Task.WhenAll(Enumerable.Range(0, lanes).Select(lane => Task.Run(
            async () =>
            {
                var own = new List<double>();
                while (watch.Elapsed < end)
                {
                    var number = Interlocked.Increment(ref next);
                    var intended = perSecond > 0 ? TimeSpan.FromSeconds(number / perSecond) : watch.Elapsed;
                    if (intended >= duration)
                    {
                        break;
                    }

                    if (intended - watch.Elapsed is var early && early > _minDelay)
                    {
                        await Task.Delay(early, cancellation);
                    }

                    await request(lane, number, cancellation);
                    own.Add((watch.Elapsed - intended).TotalMilliseconds);
                }

                return own;
            },
            cancellation)));

        var sent = latencies.Sum(own => own.Count);
        var offered = perSecond > 0 ? (long)Math.Ceiling(duration.TotalSeconds * perSecond) : sent;
        var unsent = Enumerable.Range(0, (int)Math.Max(0, offered - sent))
            .Select(index => (watch.Elapsed.TotalSeconds - ((sent + index) / perSecond)) * 1000);
        return new LoadRun
        {
            Sent = sent,
            Unsent = Math.Max(0, offered - sent),
            Seconds = watch.Elapsed.TotalSeconds,
            LatenciesMs = new Latencies(latencies.SelectMany(own => own).Concat(unsent)),
        };
    }
}

/// <summary>The result of a load run.</summary>
internal sealed record LoadRun
{
    public required long Sent { get; init; }

    /// <summary>Requests that were due and never begun, since all lanes were busy.</summary>
    public required long Unsent { get; init; }

    /// <summary>The time from the first scheduled request to the last response.</summary>
    public required double Seconds { get; init; }

    public double PerSecond => Sent / Seconds;

    /// <summary>The times from schedule to response. Unsent requests count with their waiting time.</summary>
    public required Latencies LatenciesMs { get; init; }

    /// <summary>A warning if the system did not keep up with the rate; null otherwise.</summary>
    public string? FellBehind => Unsent == 0
        ? null
        : $"The system did not keep up: {Unsent:N0} of {Sent + Unsent:N0} requests were never sent, all lanes busy.";
}

/// <summary>A sample of latencies, in milliseconds.</summary>
internal sealed class Latencies(IEnumerable<double> sample)
{
    private readonly double[] _sorted = [.. sample.Order()];

    public int Count => _sorted.Length;

    public double Max => _sorted.Length == 0 ? 0 : Math.Round(_sorted[^1], 2);

    /// <param name="share">For example 0.99.</param>
    public double At(double share) => _sorted.Length == 0
        ? 0
        : Math.Round(_sorted[Math.Min(_sorted.Length - 1, (int)(_sorted.Length * share))], 2);
}
