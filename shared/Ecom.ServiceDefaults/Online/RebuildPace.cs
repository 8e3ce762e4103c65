namespace Ecom.ServiceDefaults.Online;

/// <summary>Runs a rebuild at full speed while the service is idle and throttles it while there is live work.</summary>
/// <param name="clock">The clock that times batches and pauses.</param>
public sealed class RebuildPace(TimeProvider clock)
{
    // While Redis applies one batch, the next is read and computed.
    private const int GroupsAtOnce = 3;

    // A throttled rebuild works a fifth of the time.
    private const int PauseForEachWork = 4;

    // A batch that took very long was waiting rather than working.
    private static readonly TimeSpan _longestPause = TimeSpan.FromSeconds(5);

    private volatile bool _hasLiveWork;

    /// <summary>
    /// Returns whether a rebuild must not be throttled. That is the case if responses are degraded until it ends, or if
    /// it has reached records that arrived after it started and would never catch up with a busy shop.
    /// </summary>
    internal static bool IsUrgent(Generation active, Generation? building) =>
        active.IsLost || building?.Done > building?.Expected;

    /// <summary>Records that online state is being read or written for a waiting caller.</summary>
    public void NoteLiveWork() => _hasLiveWork = true;

    /// <summary>Returns whether there was live work since the last call.</summary>
    internal bool TakeLiveWork()
    {
        var hadSome = _hasLiveWork;
        _hasLiveWork = false;
        return hadSome;
    }

    /// <summary>Applies batches concurrently, or one at a time with a pause after live work.</summary>
    /// <returns>The number of records applied, or null if <paramref name="progress"/> returned false.</returns>
    internal async Task<long?> PutInAsync<T>(
        IAsyncEnumerable<T> groups,
        Func<T, Task<long>> putIn,
        Func<long, T, Task<bool>> progress,
        Func<bool> isUrgent,
        CancellationToken cancellation)
    {
        // Live work from before the rebuild is no reason to pause.
        _hasLiveWork = false;
        var (done, began) = (0L, clock.GetTimestamp());
        var underWay = new Queue<(T Group, Task<long> Records)>();
        await foreach (var next in groups.WithCancellation(cancellation))
        {
            var givesWay = TakeLiveWork() && !isUrgent();
            underWay.Enqueue((next, Task.Run(() => putIn(next), cancellation)));
            while (underWay.Count >= (givesWay ? 1 : GroupsAtOnce))
            {
                var (group, records) = underWay.Dequeue();
                done += await records;
                if (!await progress(done, group))
                {
                    await Task.WhenAll(underWay.Select(one => one.Records));
                    return null;
                }
            }

            if (givesWay)
            {
                var pause = clock.GetElapsedTime(began) * PauseForEachWork;
                await Task.Delay(pause < _longestPause ? pause : _longestPause, clock, cancellation);
            }

            began = clock.GetTimestamp();
        }

        return done + (await Task.WhenAll(underWay.Select(one => one.Records))).Sum();
    }
}
