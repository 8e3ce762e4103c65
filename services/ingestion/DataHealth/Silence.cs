namespace Ecom.Ingestion.DataHealth;

/// <summary>An unusually long pause of a regular sender.</summary>
/// <param name="From">When its last live event before the pause arrived.</param>
/// <param name="To">When it resumed, to within an hour; null if it is still silent.</param>
internal sealed record Silence(DateTimeOffset From, DateTimeOffset? To)
{
    private const int MinActiveDays = 5;
    private const int DaysToLearnWeekends = 21;
    private const double MaxWeekendDays = 3.5;

    /// <summary>Finds the silences, oldest first, given the last live event of each hour in order.</summary>
    public static IReadOnlyList<Silence> Find(IReadOnlyList<DateTimeOffset> times, DateTimeOffset now)
    {
        if (times.DistinctBy(time => time.UtcDateTime.Date).Count() < MinActiveDays)
        {
            return [];
        }

        var history = times[^1] - times[0];
        Silence[] pauses = [.. times.Zip(times.Skip(1), (from, to) => new Silence(from, to))];
        Silence[] longest = [.. pauses.OrderByDescending(GetLength).Take(3)];
        return [.. pauses.Append(new(times[^1], null)).Where(pause => IsUnusual(pause) && !MayBeWeekend(pause))];

        TimeSpan GetLength(Silence pause) => (pause.To ?? now) - pause.From;

        bool IsUnusual(Silence pause) =>
            GetLength(pause) > Sender.GetMaxPause(longest.Where(other => other != pause).Select(GetLength), history);

        bool MayBeWeekend(Silence pause) =>
            history.TotalDays < DaysToLearnWeekends
            && GetLength(pause).TotalDays <= MaxWeekendDays
            && (pause.From + (GetLength(pause) / 2)).DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday;
    }
}
