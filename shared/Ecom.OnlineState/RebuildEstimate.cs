namespace Ecom.OnlineState;

/// <summary>
/// Estimates the remaining time of a rebuild from its rate over the last twenty seconds. Its age is a poor guide,
/// because it may have waited for a backlog or for a service that was down overnight. Thread-safe.
/// </summary>
internal sealed class RebuildEstimate
{
    private const double MinWindowSeconds = 2;
    private const double MaxWindowSeconds = 20;

    private readonly Lock _lock = new();
    private readonly List<(DateTimeOffset Began, double Age, long Done)> _readings = [];

    /// <summary>Records a generation's progress and returns the generation with its estimated remaining time.</summary>
    public Generation Add(Generation now) => now.State == "building"
        ? now with { SecondsLeft = Add(now.ChangedAt, now.AgeSeconds, now.Done, now.Expected) }
        : now;

    /// <summary>Records the progress of a rebuild <paramref name="age"/> seconds after it started.</summary>
    /// <returns>The seconds left; null if they are unknown.</returns>
    public double? Add(DateTimeOffset began, double age, long done, long? expected)
    {
        if (done == 0)
        {
            return null;
        }

        lock (_lock)
        {
            _readings.RemoveAll(old => old.Began != began || old.Age < age - MaxWindowSeconds);
            _readings.Add((began, age, done));
            var (seconds, gained) = (age - _readings[0].Age, done - _readings[0].Done);
            return seconds >= MinWindowSeconds && gained > 0 && expected >= done
                ? Math.Ceiling(seconds * (expected.Value - done) / gained)
                : null;
        }
    }
}
