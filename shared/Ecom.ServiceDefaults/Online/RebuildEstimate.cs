namespace Ecom.ServiceDefaults.Online;

/// <summary>
/// How long a rebuild will still take, by its pace in the last twenty seconds. Its age says little: it may have waited
/// for a backlog, or for a service that was down overnight. Thread-safe.
/// </summary>
internal sealed class RebuildEstimate
{
    private const double ShortestSeconds = 2;
    private const double LongestSeconds = 20;

    private readonly Lock _lock = new();
    private readonly List<Generation> _readings = [];

    /// <summary>Notes a reading of a generation, and returns it with its time left.</summary>
    public Generation Add(Generation now)
    {
        if (now is not { State: "building", Done: > 0 })
        {
            return now;
        }

        lock (_lock)
        {
            _readings.RemoveAll(
                old => old.ChangedAt != now.ChangedAt || old.AgeSeconds < now.AgeSeconds - LongestSeconds);
            _readings.Add(now);
            var (seconds, done) = (now.AgeSeconds - _readings[0].AgeSeconds, now.Done - _readings[0].Done);
            return seconds >= ShortestSeconds && done > 0 && now.Expected >= now.Done
                ? now with { SecondsLeft = Math.Ceiling(seconds * (now.Expected.Value - now.Done) / done) }
                : now;
        }
    }
}
