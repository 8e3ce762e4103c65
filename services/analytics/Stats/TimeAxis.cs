namespace Ecom.Analytics.Stats;

/// <summary>The length of the parts into which a period is split. Weeks start on Monday.</summary>
internal enum Interval
{
    Hour,
    Day,
    Week,
    Month,
}

/// <summary>Splits a period into intervals of the shop's calendar, in which a day can have 23 or 25 hours.</summary>
internal sealed class TimeAxis
{
    public const int MaxIntervals = 10_000;

    private readonly TimeZoneInfo _zone;
    private readonly DateTimeOffset[] _starts;

    /// <exception cref="BadHttpRequestException">The period has too many intervals.</exception>
    public TimeAxis(Period period, Interval? interval, TimeZoneInfo zone)
    {
        _zone = zone;
        var days = period.ListDays().Where(day => day == period.From || interval switch
        {
            null => false,
            Interval.Week => day.DayOfWeek == DayOfWeek.Monday,
            Interval.Month => day.Day == 1,
            _ => true,
        });
        var starts = interval == Interval.Hour ? days.SelectMany(ListHours) : days.Select(GetStart);
        _starts = [.. starts.Take(MaxIntervals + 1).Select(start => TimeZoneInfo.ConvertTime(start, zone))];
        if (_starts.Length > MaxIntervals)
        {
            throw new BadHttpRequestException($"The period has more than {MaxIntervals} intervals. "
                + "Shorten it, or choose a longer interval: day, week or month.");
        }
    }

    public IReadOnlyList<DateTimeOffset> Starts => _starts;

    /// <summary>Returns the index of the interval of a day, which belongs to the comparison if one is given.</summary>
    public int Find(DateOnly day, Comparison? comparison) => Find(GetStart(comparison?.Align(day) ?? day), null);

    /// <summary>Returns the index of the interval of an instant. A comparison is matched by the time of day.</summary>
    public int Find(DateTimeOffset instant, Comparison? comparison)
    {
        if (comparison is not null)
        {
            var (day, time, _) = TimeZoneInfo.ConvertTime(instant, _zone);
            instant = Period.GetInstant(comparison.Align(day), time, _zone);
        }

        var index = Array.BinarySearch(_starts, instant);
        return index >= 0 ? index : Math.Max(0, ~index - 1);
    }

    private DateTimeOffset GetStart(DateOnly day) => Period.GetInstant(day, TimeOnly.MinValue, _zone);

    private IEnumerable<DateTimeOffset> ListHours(DateOnly day)
    {
        var end = GetStart(day.AddDays(1));
        for (var hour = GetStart(day); hour < end; hour = hour.AddHours(1))
        {
            yield return hour;
        }
    }
}
