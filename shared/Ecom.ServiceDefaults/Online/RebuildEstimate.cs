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
    private readonly List<(DateTimeOffset Began, double Age, long Done)> _readings = [];

    /// <summary>Notes a reading of a generation, and returns it with its time left.</summary>
    public Generation Add(Generation now) => now.State == "building"
        ? now with { SecondsLeft = Add(now.ChangedAt, now.AgeSeconds, now.Done, now.Expected) }
        : now;

    /// <summary>Notes how far a rebuild is, <paramref name="age"/> seconds after it began.</summary>
    /// <returns>The seconds left; null if they are unknown.</returns>
    public double? Add(DateTimeOffset began, double age, long done, long? expected)
    {
        if (done == 0)
        {
            return null;
        }

        lock (_lock)
        {
            _readings.RemoveAll(old => old.Began != began || old.Age < age - LongestSeconds);
            _readings.Add((began, age, done));
            var (seconds, gained) = (age - _readings[0].Age, done - _readings[0].Done);
            return seconds >= ShortestSeconds && gained > 0 && expected >= done
                ? Math.Ceiling(seconds * (expected.Value - done) / gained)
                : null;
        }
    }
}
