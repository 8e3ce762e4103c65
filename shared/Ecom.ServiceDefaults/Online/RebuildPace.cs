namespace Ecom.ServiceDefaults.Online;

/// <summary>Lets a rebuild run at full speed while its service is idle, and give way while it is not.</summary>
/// <param name="clock">Times groups and pauses.</param>
public sealed class RebuildPace(TimeProvider clock)
{
    // While Redis takes one group in, the next is read and computed.
    private const int GroupsAtOnce = 3;

    // A rebuild that gives way works a fifth of the time.
    private const int PauseForEachWork = 4;

    // A group that took very long has waited for something, not worked.
    private static readonly TimeSpan _longestPause = TimeSpan.FromSeconds(5);

    private volatile bool _hasLiveWork;

    /// <summary>
    /// Whether a rebuild must not give way: answers are degraded until it ends, or it has come to what arrived after it
    /// began, and would never catch up with a busy shop.
    /// </summary>
    internal static bool IsUrgent(Generation active, Generation? building) =>
        active.IsLost || building?.Done > building?.Expected;

    /// <summary>Notes that online state is read or written for somebody who waits.</summary>
    public void NoteLiveWork() => _hasLiveWork = true;

    /// <summary>Whether there was live work since this was asked last.</summary>
    internal bool TakeLiveWork()
    {
        var hadSome = _hasLiveWork;
        _hasLiveWork = false;
        return hadSome;
    }

    /// <summary>Puts in group after group: some at once, or after live work one, and then a pause.</summary>
    /// <returns>How many records were put in; null if <paramref name="progress"/> answered false.</returns>
    internal async Task<long?> PutInAsync<T>(
        IAsyncEnumerable<T> groups,
        Func<T, Task<long>> putIn,
        Func<long, T, Task<bool>> progress,
        Func<bool> isUrgent,
        CancellationToken cancellation)
    {
        // What came before the rebuild is no reason to pause.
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
