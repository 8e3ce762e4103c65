namespace Ecom.Import.Sending;

/// <summary>Counts outcomes by event and by file line.</summary>
public sealed record Tally
{
    /// <summary>The number of new events.</summary>
    public int AcceptedEvents { get; set; }

    /// <summary>The number of events that had been received before.</summary>
    public int DuplicateEvents { get; set; }

    /// <summary>Rejected events by reason.</summary>
    public SortedDictionary<string, int> RejectedEvents { get; init; } = new(StringComparer.Ordinal);

    /// <summary>The number of accepted lines.</summary>
    public int AcceptedLines { get; set; }

    /// <summary>The number of lines in duplicate events.</summary>
    public int DuplicateLines { get; set; }

    /// <summary>Rejected lines by reason, of accepted and of rejected events.</summary>
    public SortedDictionary<string, int> RejectedLines { get; init; } = new(StringComparer.Ordinal);

    /// <summary>The number of all events.</summary>
    public int Events => AcceptedEvents + DuplicateEvents + RejectedEvents.Values.Sum();

    /// <summary>The number of all lines.</summary>
    public int Lines => AcceptedLines + DuplicateLines + RejectedLines.Values.Sum();

    public void Count(ItemResult result, int lines)
    {
        if (result.Status == ItemResult.Duplicate)
        {
            DuplicateEvents++;
            DuplicateLines += lines;
            return;
        }

        foreach (var line in result.RejectedLines)
        {
            Increase(RejectedLines, line.Reason, 1);
        }

        // The remaining lines have the outcome of their event. Events that do not come from a file have no lines.
        var remaining = Math.Max(0, lines - result.RejectedLines.Count);
        if (result.Status == ItemResult.Accepted)
        {
            AcceptedEvents++;
            AcceptedLines += remaining;
        }
        else
        {
            Increase(RejectedEvents, result.Reason ?? "unknown", 1);
            Increase(RejectedLines, result.Reason ?? "unknown", remaining);
        }
    }

    public void Add(Tally other)
    {
        AcceptedEvents += other.AcceptedEvents;
        DuplicateEvents += other.DuplicateEvents;
        AcceptedLines += other.AcceptedLines;
        DuplicateLines += other.DuplicateLines;
        foreach (var (reason, count) in other.RejectedEvents)
        {
            Increase(RejectedEvents, reason, count);
        }

        foreach (var (reason, count) in other.RejectedLines)
        {
            Increase(RejectedLines, reason, count);
        }
    }

    private static void Increase(SortedDictionary<string, int> counts, string reason, int by)
    {
        if (by != 0)
        {
            counts[reason] = counts.GetValueOrDefault(reason) + by;
        }
    }
}
