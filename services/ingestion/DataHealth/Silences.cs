namespace Ecom.Ingestion.DataHealth;

/// <summary>Tells the unusual pauses of a sender from its usual ones.</summary>
internal static class Silences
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
            GetLength(pause) > GetMaxPause(longest.Where(other => other != pause).Select(GetLength), history);

        bool MayBeWeekend(Silence pause) =>
            history.TotalDays < DaysToLearnWeekends
            && GetLength(pause).TotalDays <= MaxWeekendDays
            && (pause.From + (GetLength(pause) / 2)).DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday;
    }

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
