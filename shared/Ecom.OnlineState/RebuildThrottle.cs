namespace Ecom.OnlineState;

/// <summary>Runs a rebuild at full speed while the service is idle and throttles it while there is live work.</summary>
/// <param name="clock">The clock that times batches and pauses.</param>
public sealed class RebuildThrottle(TimeProvider clock)
{
    // While Redis applies one batch, the next is read and computed.
    private const int MaxConcurrentBatches = 3;

    // A throttled rebuild works a fifth of the time.
    private const int PauseFactor = 4;

    // A batch that took very long was waiting rather than working.
    private static readonly TimeSpan _maxPause = TimeSpan.FromSeconds(5);

    private volatile bool _hasLiveWork;

    /// <summary>
    /// Returns whether a rebuild must not be throttled. That is the case if responses are degraded until it ends, or if
    /// it has reached records that arrived after it started and would never catch up with a busy shop.
    /// </summary>
    internal static bool IsUrgent(Generation active, Generation? building) =>
        active.IsLost || building?.Done > building?.Expected;

    /// <summary>Records that online state is being read or written for a waiting caller.</summary>
    public void RecordLiveWork() => _hasLiveWork = true;

    /// <summary>Returns whether there was live work since the last call.</summary>
    internal bool TakeLiveWork()
    {
        var hadLiveWork = _hasLiveWork;
        _hasLiveWork = false;
        return hadLiveWork;
    }

    /// <summary>Applies batches concurrently, or one at a time with a pause after live work.</summary>
    /// <returns>The number of records applied, or null if <paramref name="progress"/> returned false.</returns>
    internal async Task<long?> ApplyBatchesAsync<T>(
        IAsyncEnumerable<T> batches,
        Func<T, Task<long>> apply,
        Func<long, T, Task<bool>> progress,
        Func<bool> isUrgent,
        CancellationToken cancellation)
    {
        // Live work from before the rebuild is no reason to pause.
        _hasLiveWork = false;
        var (done, startedAt) = (0L, clock.GetTimestamp());
        var inFlight = new Queue<(T Group, Task<long> Records)>();
        await foreach (var next in batches.WithCancellation(cancellation))
        {
            var isThrottled = TakeLiveWork() && !isUrgent();
            inFlight.Enqueue((next, Task.Run(() => apply(next), cancellation)));
            while (inFlight.Count >= (isThrottled ? 1 : MaxConcurrentBatches))
            {
                var (batch, records) = inFlight.Dequeue();
                done += await records;
                if (!await progress(done, batch))
                {
                    await Task.WhenAll(inFlight.Select(one => one.Records));
                    return null;
                }
            }

            if (isThrottled)
            {
                var pause = clock.GetElapsedTime(startedAt) * PauseFactor;
                await Task.Delay(pause < _maxPause ? pause : _maxPause, clock, cancellation);
            }

            startedAt = clock.GetTimestamp();
        }

        return done + (await Task.WhenAll(inFlight.Select(one => one.Records))).Sum();
    }
}
