namespace Ecom.Recommendation.Responses;

/// <summary>Hourly buckets of event time (UTC) for metrics.</summary>
internal static class Hours
{
    /// <summary>Returns the start of the hour that contains a time.</summary>
    public static DateTimeOffset Floor(DateTimeOffset time) =>
        new(time.UtcTicks - (time.UtcTicks % TimeSpan.TicksPerHour), TimeSpan.Zero);
}
