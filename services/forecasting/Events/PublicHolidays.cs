using PublicHoliday;

namespace Ecom.Forecasting.Events;

/// <summary>The nationwide public holidays of a country, as events. A shop enters regional ones itself.</summary>
internal static class PublicHolidays
{
    // Events of the same name share their learned effect, and shops name their own events after these holidays.
    // So these names take precedence over those of the package.
    private static readonly Dictionary<string, string> _names = new()
    {
        [HolidayKeys.SaintStephensDay] = "Boxing Day",
        [HolidayKeys.GermanUnityDE] = "National Day",
        [HolidayKeys.BastilleDay] = "National Day",
        [HolidayKeys.RepublicDayIT] = "National Day",
        [HolidayKeys.VictoryInEuropeDay] = "Victory Day",
        [HolidayKeys.Armistice] = "Armistice",
        [HolidayKeys.EarlyMayUK] = "Early May Holiday",
        [HolidayKeys.SpringUK] = "Spring Holiday",
        [HolidayKeys.SummerUK] = "Summer Holiday",
        [HolidayKeys.PresidentsDay] = "Presidents' Day",
        [HolidayKeys.VeteransDay] = "Veterans Day",
    };

    /// <summary>The ISO 3166 codes of the supported countries.</summary>
    /// <remarks>The package's PO is no ISO code, and its KZ has the movable Kurban Ait on a wrong date.</remarks>
    public static IReadOnlyCollection<string> Countries { get; } =
    [
        .. Enum.GetNames<PublicHolidayCountryCode>()
            .Select(code => code.ToUpperInvariant())
            .Except(["PO", "KZ"])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns the holidays and their substitute days, or nothing for an unsupported country.</summary>
    public static IEnumerable<SalesEvent> GetEvents(string country, int firstYear, int lastYear)
    {
        if (!Countries.Contains(country))
        {
            return [];
        }

        var calendar = PublicHolidayFactory.GetPublicHolidayForCountry(country);
        var holidays = Enumerable.Range(firstYear, lastYear - firstYear + 1)
            .SelectMany(year => calendar.PublicHolidaysInformation(year))
            .Where(holiday => holiday.IsPublic)
            .ToArray();

        // A substitute day sells differently from the holiday itself, so it has a name of its own.
        // Where a holiday is not moved, DistinctBy drops its substitute.
        return holidays.Select(one => CreateEvent(country, one.HolidayDate, GetName(one)))
            .Concat(holidays.Select(one => CreateEvent(country, one.ObservedDate, $"{GetName(one)} (substitute day)")))
            .DistinctBy(one => one.FirstDay);
    }

    private static string GetName(Holiday holiday) => _names.GetValueOrDefault(holiday.HolidayKey, holiday.EnglishName);

    private static SalesEvent CreateEvent(string country, DateTime date, string name) => new()
    {
        EventId = $"{country} {date:yyyy-MM-dd}",
        Name = name,
        Kind = "holiday",
        FirstDay = DateOnly.FromDateTime(date),
        LastDay = DateOnly.FromDateTime(date),
        UpdatedAt = DateTimeOffset.UnixEpoch,
        UpdatedBy = country,
    };
}
