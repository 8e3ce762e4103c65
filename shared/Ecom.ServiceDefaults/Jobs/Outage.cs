namespace Ecom.ServiceDefaults.Jobs;

/// <summary>
/// Lets a loop that keeps failing say so once, and again when the kind of failure changes or a long time has passed.
/// </summary>
/// <remarks>For one loop: not thread-safe.</remarks>
/// <param name="clock">Tells when a failure is repeated in the log. Default: that of the system.</param>
public sealed class Outage(TimeProvider? clock = null)
{
    private static readonly TimeSpan _reminder = TimeSpan.FromMinutes(10);

    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private readonly HashSet<Type> _logged = [];
    private long _loggedAt;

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

        return _logged.Add(failure.GetType());
    }

    /// <summary>Notes a success.</summary>
    /// <returns>Whether it ends a time of failures.</returns>
    public bool TryEnd()
    {
        var wasFailing = _logged.Count > 0;
        _logged.Clear();
        return wasFailing;
    }
}
