namespace Ecom.Profiling.Jobs;

/// <summary>
/// When profiles that only visits have changed are due. The longer they take, the longer the next ones wait: otherwise
/// a busy shop would make the same visitors' profiles without a break.
/// </summary>
internal sealed class VisitPace(TimeSpan interval, TimeProvider clock)
{
    private const int DelayPerWork = 4;
    private static readonly TimeSpan _longestDelay = TimeSpan.FromSeconds(8);

    private DateTimeOffset _dueAt;
    private long _begunAt;

    /// <summary>Whether they are due; if so, the next interval starts now.</summary>
    public bool TryBegin()
    {
        var now = clock.GetUtcNow();
        if (now < _dueAt)
        {
            return false;
        }

        (_dueAt, _begunAt) = (now + interval, clock.GetTimestamp());
        return true;
    }

    /// <summary>Notes that they are made.</summary>
    public void End()
    {
        var delay = DelayPerWork * clock.GetElapsedTime(_begunAt);
        _dueAt += delay < _longestDelay ? delay : _longestDelay;
    }
}
