namespace Ecom.Ingestion.Envelopes;

/// <summary>Determines when an event happened, correcting for a sender whose clock is wrong.</summary>
internal static class EventClock
{
    private static readonly DateTimeOffset _earliest = new(1990, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan _maxClockSkew = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Returns the event time in UTC at PostgreSQL's microsecond precision, or the reason for rejecting it.
    /// </summary>
    /// <param name="eventTime">The event time by the sender's clock. Null means the time of receipt.</param>
    /// <param name="sentAt">The time of sending by the same clock, or null if not provided.</param>
    /// <param name="receivedAt">The time of receipt by the server's clock.</param>
    /// <param name="backfill">Whether the event is imported history, whose times are never corrected.</param>
    public static (DateTimeOffset At, string? Reason) Resolve(
        DateTimeOffset? eventTime, DateTimeOffset? sentAt, DateTimeOffset receivedAt, bool backfill)
    {
        if (eventTime is null)
        {
            return (ToMicrosecond(receivedAt), null);
        }

        // A time of sending after the receipt means that the sender's clock is ahead, but the interval between event
        // and sending is still right. A time of sending in the past proves nothing, because the request may have been
        // delayed or retried.
        var ticks = sentAt > receivedAt && !backfill
            ? receivedAt.UtcTicks - (sentAt.Value.UtcTicks - eventTime.Value.UtcTicks)
            : eventTime.Value.UtcTicks;

        if (ticks < _earliest.UtcTicks)
        {
            return (default, Reasons.TimestampTooOld);
        }

        return ticks > receivedAt.UtcTicks + _maxClockSkew.Ticks
            ? (default, Reasons.TimestampInFuture)
            : (ToMicrosecond(new DateTimeOffset(ticks, TimeSpan.Zero)), null);
    }

    /// <summary>Converts a time to UTC and truncates it to PostgreSQL's microsecond precision.</summary>
    public static DateTimeOffset ToMicrosecond(DateTimeOffset time) =>
        new(time.UtcTicks - (time.UtcTicks % TimeSpan.TicksPerMicrosecond), TimeSpan.Zero);
}
