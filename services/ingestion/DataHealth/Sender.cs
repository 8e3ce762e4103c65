namespace Ecom.Ingestion.DataHealth;

/// <summary>A key, import or connector that has sent events or products in the last 30 days.</summary>
/// <param name="Client">The name of the key, import or connector.</param>
/// <param name="IsPublic">Whether its key is one for web pages and apps.</param>
/// <param name="LastEventAt">When its last valid event or product arrived; null if all were rejected.</param>
/// <param name="LastSeenAt">When anything last arrived from it, valid or not.</param>
/// <param name="Accepted">The number of events and products that were accepted in the last 30 days.</param>
/// <param name="Rejected">The number of events and products that were rejected in the last 30 days.</param>
/// <param name="ExpectedBy">When its next live event is due at the latest; null if it has sent only history.</param>
/// <param name="IsSilent">Whether that time has passed.</param>
/// <param name="Silences">Its unusual pauses, oldest first; empty unless it sent live events on five days.</param>
internal sealed record Sender(
    string Client,
    bool IsPublic,
    DateTimeOffset? LastEventAt,
    DateTimeOffset LastSeenAt,
    long Accepted,
    long Rejected,
    DateTimeOffset? ExpectedBy,
    bool IsSilent,
    IReadOnlyList<Silence> Silences)
{
    /// <summary>What to do next; null if the sender needs no attention.</summary>
    public string? Advice =>
        LastEventAt is null || (IsSilent && LastSeenAt > ExpectedBy && LastSeenAt > LastEventAt)
            ? "Its events arrive but are rejected. Open the rejected events to see why."
        : !IsSilent ? null
        : IsPublic ? "Check that your pages still load the snippet, and that the key is valid for your shop's address."
        : "Check that the sender is running, and that its key or the connector's credentials are still valid.";

    /// <summary>Returns when the next event is due, given the last live event of each hour in order.</summary>
    public static DateTimeOffset? GetDeadline(IReadOnlyList<DateTimeOffset> times) => times.Count == 0
        ? null
        : times[^1] + GetMaxPause(times.Zip(times.Skip(1), (from, to) => to - from), times[^1] - times[0]);

    /// <summary>Returns how long a sender may pause, given its other pauses and the length of its history.</summary>
    public static TimeSpan GetMaxPause(IEnumerable<TimeSpan> pauses, TimeSpan history)
    {
        // The longest pause may have been an outage. Nights and weekends repeat, but it takes a week to see them.
        var pause = pauses.OrderDescending().Take(2).LastOrDefault();
        var minimum = TimeSpan.FromHours(history >= TimeSpan.FromDays(7) ? 3 : 36);
        return 2 * pause > minimum ? 2 * pause : minimum;
    }
}
