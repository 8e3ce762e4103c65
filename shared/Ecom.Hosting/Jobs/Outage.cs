namespace Ecom.Hosting.Jobs;

/// <summary>
/// Throttles the error log of a failing loop. A failure is logged once, and again when its type changes or after ten
/// minutes.
/// </summary>
/// <remarks>Use one instance per loop. Other threads may only read <see cref="IsOngoing"/>.</remarks>
/// <param name="clock">The clock that decides when a failure is logged again. Defaults to the system clock.</param>
public sealed class Outage(TimeProvider? clock = null)
{
    private static readonly TimeSpan _reminder = TimeSpan.FromMinutes(10);

    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private readonly HashSet<Type> _logged = [];
    private long _loggedAt;
    private volatile bool _isOngoing;

    /// <summary>Whether the last attempt failed.</summary>
    public bool IsOngoing => _isOngoing;

    /// <summary>Records a failure.</summary>
    /// <returns>True if the failure should be logged.</returns>
    public bool ShouldLog(Exception failure)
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

    /// <summary>Records a success.</summary>
    /// <returns>True if this success ends an outage.</returns>
    public bool TryEnd()
    {
        var wasFailing = _isOngoing;
        _isOngoing = false;
        _logged.Clear();
        return wasFailing;
    }
}
