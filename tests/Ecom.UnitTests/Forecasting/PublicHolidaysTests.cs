using System.Globalization;
using Ecom.Forecasting.Events;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Checks holidays against the published calendars.</summary>
public sealed class PublicHolidaysTests
{
    [Theory]
    [InlineData("DE", "Good Friday", "2026-04-03")]
    [InlineData("DE", "Whit Monday", "2027-05-17")]
    [InlineData("AT", "Corpus Christi", "2026-06-04")]
    [InlineData("FR", "Ascension", "2025-05-29")]
    [InlineData("GB", "Spring Holiday", "2026-05-25")]
    [InlineData("GB", "Summer Holiday", "2026-08-31")]
    [InlineData("US", "Thanksgiving", "2026-11-26")]
    [InlineData("US", "Martin Luther King Day", "2027-01-18")]
    [InlineData("NL", "King's Day", "2026-04-27")]
    [InlineData("NL", "King's Day", "2025-04-26")]
    [InlineData("GB", "Boxing Day", "2026-12-26")]
    [InlineData("GB", "Boxing Day (substitute day)", "2026-12-28")]
    [InlineData("US", "Independence Day (substitute day)", "2026-07-03")]
    [InlineData("DE", "Boxing Day", "2026-12-26")]
    [InlineData("FR", "National Day", "2026-07-14")]
    [InlineData("PL", "Corpus Christi", "2026-06-04")]
    public void A_holiday_is_on_its_day(string country, string name, string day)
    {
        var year = int.Parse(day.AsSpan(0, 4), CultureInfo.InvariantCulture);
        var holiday = PublicHolidays.GetEvents(country, year, year).Single(one => one.Name == name);

        Assert.Equal(day, $"{holiday.FirstDay:yyyy-MM-dd}");
        Assert.Equal(holiday.FirstDay, holiday.LastDay);
    }

    [Fact]
    public void A_holiday_on_a_working_day_has_no_substitute() => Assert.Equal(
        ["01-01", "04-18", "04-21", "05-05", "05-26", "08-25", "12-25", "12-26"],
        PublicHolidays.GetEvents("GB", 2025, 2025).Select(one => $"{one.FirstDay:MM-dd}"));

    [Fact]
    public void Regional_holidays_are_left_out() =>
        Assert.DoesNotContain(PublicHolidays.GetEvents("PT", 2026, 2026), one => one.FirstDay == new DateOnly(2026, 7, 1));

    [Fact]
    public void Every_supported_country_has_holidays()
    {
        Assert.Empty("AT DE ES FR GB IT NL US".Split(' ').Except(PublicHolidays.Countries));
        Assert.All(PublicHolidays.Countries, country => Assert.NotEmpty(PublicHolidays.GetEvents(country, 2000, 2050)));
    }

    [Fact]
    public void An_unsupported_country_has_none() => Assert.Empty(PublicHolidays.GetEvents("CN", 2026, 2027));

    [Fact]
    public void Without_a_country_there_are_none() => Assert.Empty(PublicHolidays.GetEvents("", 2026, 2027));
}
