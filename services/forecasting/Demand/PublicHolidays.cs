using System.Globalization;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>Holidays that a whole country has, computed for any year.</summary>
/// <remarks>
/// Those of single states, and days that a government gives once, are sent as events. Easter: the anonymous Gregorian
/// algorithm (Meeus, "Astronomical algorithms", 1991, chapter 8).
/// </remarks>
internal static class PublicHolidays
{
    // Month and day (12/25), days from Easter Sunday (E-2), or month, number and weekday (5:-1:1: last Monday in May).
    private static readonly Dictionary<string, string> _rules = new()
    {
        ["AT"] = "1/1 New Year,1/6 Epiphany,E+1 Easter Monday,5/1 Labour Day,E+39 Ascension,E+50 Whit Monday,"
            + "E+60 Corpus Christi,8/15 Assumption,10/26 National Day,11/1 All Saints,12/8 Immaculate Conception,"
            + "12/25 Christmas,12/26 Boxing Day",
        ["DE"] = "1/1 New Year,E-2 Good Friday,E+1 Easter Monday,5/1 Labour Day,E+39 Ascension,E+50 Whit Monday,"
            + "10/3 National Day,12/25 Christmas,12/26 Boxing Day",
        ["ES"] = "1/1 New Year,1/6 Epiphany,E-2 Good Friday,5/1 Labour Day,8/15 Assumption,10/12 National Day,"
            + "11/1 All Saints,12/6 Constitution Day,12/8 Immaculate Conception,12/25 Christmas",
        ["FR"] = "1/1 New Year,E+1 Easter Monday,5/1 Labour Day,5/8 Victory Day,E+39 Ascension,E+50 Whit Monday,"
            + "7/14 National Day,8/15 Assumption,11/1 All Saints,11/11 Armistice,12/25 Christmas",
        ["GB"] = "1/1 New Year,E-2 Good Friday,E+1 Easter Monday,5:1:1 Early May Holiday,5:-1:1 Spring Holiday,"
            + "8:-1:1 Summer Holiday,12/25 Christmas,12/26 Boxing Day",
        ["IT"] = "1/1 New Year,1/6 Epiphany,E+1 Easter Monday,4/25 Liberation Day,5/1 Labour Day,6/2 National Day,"
            + "8/15 Assumption,11/1 All Saints,12/8 Immaculate Conception,12/25 Christmas,12/26 Boxing Day",
        ["NL"] = "1/1 New Year,E+1 Easter Monday,4/27 King's Day,E+39 Ascension,E+50 Whit Monday,12/25 Christmas,"
            + "12/26 Boxing Day",
        ["US"] = "1/1 New Year,1:3:1 Martin Luther King Day,2:3:1 Presidents' Day,5:-1:1 Memorial Day,"
            + "6/19 Juneteenth,7/4 Independence Day,9:1:1 Labor Day,10:2:1 Columbus Day,"
            + "11/11 Veterans Day,11:4:4 Thanksgiving,12/25 Christmas",
    };

    /// <summary>Countries that are known, by their ISO 3166 code.</summary>
    public static IReadOnlyCollection<string> Countries => _rules.Keys;

    /// <summary>The holidays of a country in some years; none for an empty code.</summary>
    public static IEnumerable<SalesEvent> Of(string country, int firstYear, int lastYear) =>
        from year in Enumerable.Range(firstYear, lastYear - firstYear + 1)
        from rule in _rules.GetValueOrDefault(country, "").Split(',', StringSplitOptions.RemoveEmptyEntries)
        let space = rule.IndexOf(' ', StringComparison.Ordinal)
        let day = DayOf(rule[..space], year)
        select new SalesEvent
        {
            EventId = $"{country} {day:yyyy-MM-dd}",
            Name = rule[(space + 1)..],
            Kind = "holiday",
            FirstDay = day,
            LastDay = day,
            UpdatedAt = DateTimeOffset.UnixEpoch,
            UpdatedBy = country,
        };

    private static DateOnly DayOf(string rule, int year)
    {
        if (rule[0] == 'E')
        {
            return EasterOf(year).AddDays(int.Parse(rule.AsSpan(1), CultureInfo.InvariantCulture));
        }

        var parts = Array.ConvertAll(rule.Split('/', ':'), part => int.Parse(part, CultureInfo.InvariantCulture));
        if (rule.Contains('/', StringComparison.Ordinal))
        {
            return new DateOnly(year, parts[0], parts[1]);
        }

        DateOnly[] days =
        [
            .. Enumerable.Range(1, DateTime.DaysInMonth(year, parts[0]))
                .Select(day => new DateOnly(year, parts[0], day))
                .Where(day => (int)day.DayOfWeek == parts[2]),
        ];
        return parts[1] > 0 ? days[parts[1] - 1] : days[^1];
    }

    private static DateOnly EasterOf(int year)
    {
        var (golden, century, rest) = (year % 19, year / 100, year % 100);
        var epact = ((19 * golden) + century - (century / 4) - ((century - ((century + 8) / 25) + 1) / 3) + 15) % 30;
        var weekday = (32 + (2 * (century % 4)) + (2 * (rest / 4)) - epact - (rest % 4)) % 7;
        var late = (golden + (11 * epact) + (22 * weekday)) / 451;
        var day = epact + weekday - (7 * late) + 114;
        return new DateOnly(year, day / 31, (day % 31) + 1);
    }
}
