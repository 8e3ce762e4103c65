using System.Globalization;
using Ecom.Shops;

namespace Ecom.Analytics.Stats;

/// <summary>A range of the shop's days, including both ends.</summary>
internal sealed record Period(DateOnly From, DateOnly To)
{
    private static readonly DateOnly _minDay = new(1970, 1, 1);
    private static readonly DateOnly _maxDay = new(2099, 12, 31);

    /// <summary>If set, the last day counts only up to this time.</summary>
    public DateTimeOffset? Until { get; init; }

    public int Days => To.DayNumber - From.DayNumber + 1;

    /// <exception cref="BadHttpRequestException">The period is reversed or out of range.</exception>
    public static Period Parse(DateOnly? from, DateOnly? to, DateOnly today, int defaultDays = 30)
    {
        if (from < _minDay || from > _maxDay || to < _minDay || to > _maxDay)
        {
            throw new BadHttpRequestException($"from and to must be between {_minDay:O} and {_maxDay:O}.");
        }

        var last = to ?? today;
        return from > last
            ? throw new BadHttpRequestException(
                $"from ({from:O}) is after to ({last:O}). Swap them, or omit both for the last {defaultDays} days.")
            : new Period(from ?? last.AddDays(1 - defaultDays), last);
    }

    /// <exception cref="BadHttpRequestException">The parameter is not an ISO 8601 date.</exception>
    public static DateOnly? ParseDay(string? text, string name) =>
        text is null ? null
        : DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day
        : throw new BadHttpRequestException($"{name} must be a date in the form YYYY-MM-DD, such as 2026-02-01.");

    /// <summary>Returns the first instant, in UTC, at which the clock shows a time of a day or has passed it.</summary>
    public static DateTimeOffset GetInstant(DateOnly day, TimeOnly time, TimeZoneInfo zone)
    {
        var local = day.ToDateTime(time);
        while (zone.IsInvalidTime(local))
        {
            local = local.AddMinutes(1);
        }

        var offset = zone.IsAmbiguousTime(local) ? zone.GetAmbiguousTimeOffsets(local).Max() : zone.GetUtcOffset(local);
        return new DateTimeOffset(local, offset).ToUniversalTime();
    }

    public DateTimeOffset GetStart(TimeZoneInfo zone) => GetInstant(From, TimeOnly.MinValue, zone);

    /// <summary>Returns the first instant after the period.</summary>
    public DateTimeOffset GetEnd(TimeZoneInfo zone) => Until ?? GetInstant(To.AddDays(1), TimeOnly.MinValue, zone);

    public IEnumerable<DateOnly> ListDays() => Enumerable.Range(0, Days).Select(From.AddDays);

    /// <summary>
    /// Returns the earlier period that the parameter <c>compare</c> names. If this period is still running, the earlier
    /// one ends at the same time of the corresponding day.
    /// </summary>
    /// <exception cref="BadHttpRequestException">The name is unknown.</exception>
    public Comparison Compare(string compare, Shop shop, DateTimeOffset now)
    {
        var endsWithMonth = Days >= 28 && To.AddDays(1).Day == 1;
        var (months, days) = compare switch
        {
            "previous" when From.Day == 1 && endsWithMonth =>
                (((To.Year - From.Year) * 12) + To.Month - From.Month + 1, 0),
            "previous" or "days" => (0, Days),
            "week" => (0, (Days + 6) / 7 * 7),
            "year" => (12, 0),
            _ => throw new BadHttpRequestException("compare must be days, previous, week or year."),
        };
        var today = shop.GetDay(now);
        var time = TimeOnly.FromTimeSpan(TimeZoneInfo.ConvertTime(now, shop.TimeZone).TimeOfDay);
        var earlier = From <= today && today <= To
            ? new Period(Shift(From), Shift(today)) { Until = GetInstant(Shift(today), time, shop.TimeZone) }
            : new Period(Shift(From), endsWithMonth ? Shift(To.AddDays(1)).AddDays(-1) : Shift(To));
        return new Comparison(earlier, months, days);

        DateOnly Shift(DateOnly day) => day.AddMonths(-months).AddDays(-days);
    }
}

/// <summary>An earlier period, and how far it lies before the reported one.</summary>
internal sealed record Comparison(Period Period, int MonthsBefore, int DaysBefore)
{
    /// <summary>Returns the reported day that corresponds to a day of the earlier period.</summary>
    public DateOnly Align(DateOnly day) => day.AddMonths(MonthsBefore).AddDays(DaysBefore);
}
