namespace Ecom.ServiceDefaults.Jobs;

/// <summary>
/// Lets a loop that keeps failing say so once, and again when the kind of failure changes or a long time has passed.
/// </summary>
/// <remarks>For one loop: other threads may only read <see cref="IsOngoing"/>.</remarks>
/// <param name="clock">Tells when a failure is repeated in the log. Default: that of the system.</param>
public sealed class Outage(TimeProvider? clock = null)
{
    private static readonly TimeSpan _reminder = TimeSpan.FromMinutes(10);

    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private readonly HashSet<Type> _logged = [];
    private long _loggedAt;
    private volatile bool _isOngoing;

    /// <summary>Whether the last attempt failed.</summary>
    public bool IsOngoing => _isOngoing;

    /// <summary>Notes a failure.</summary>
    /// <returns>Whether it is to be logged.</returns>
    public bool IsNews(Exception failure)
    {
        ArgumentNullException.ThrowIfNull(failure);
        if (_logged.Count == 0 || _clock.GetElapsedTime(_loggedAt) >= _reminder)
        {
            _logged.Clear();
            _loggedAt = _clock.GetTimestamp();
        }

        _isOngoing = true;
        return _logged.Add(failure.GetType());
    }

    /// <summary>Notes a success.</summary>
    /// <returns>Whether it ends a time of failures.</returns>
    public bool TryEnd()
    {
        var wasFailing = _isOngoing;
        _isOngoing = false;
        _logged.Clear();
        return wasFailing;
    }
}
