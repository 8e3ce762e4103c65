namespace Ecom.Profiling.Profiles;

/// <summary>
/// Throttles the refresh of profiles that only visits have changed. The longer a refresh takes, the longer the next one
/// waits. Otherwise a busy shop would rebuild the same visitors' profiles continuously.
/// </summary>
internal sealed class VisitThrottle(TimeSpan interval, TimeProvider clock)
{
    private const int DelayPerWork = 4;
    private static readonly TimeSpan _maxDelay = TimeSpan.FromSeconds(8);

    private DateTimeOffset _dueAt;
    private long _startedAt;

    /// <summary>Returns whether a refresh is due and, if so, starts the next interval.</summary>
    public bool TryBegin()
    {
        var now = clock.GetUtcNow();
        if (now < _dueAt)
        {
            return false;
        }

        (_dueAt, _startedAt) = (now + interval, clock.GetTimestamp());
        return true;
    }

    /// <summary>Records that the refresh has finished.</summary>
    public void End()
    {
        var delay = DelayPerWork * clock.GetElapsedTime(_startedAt);
        _dueAt += delay < _maxDelay ? delay : _maxDelay;
    }
}
