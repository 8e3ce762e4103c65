using Ecom.Shops.Tables;

namespace Ecom.UnitTests.Console;

public sealed class LocaleTests
{
    [Theory]
    [InlineData("de-DE", "EUR", "123.456,78 €; 12,5 %; 04.03.2026")]
    [InlineData("de-ch", "CHF", "CHF 123’456.78; 12.5%; 04.03.2026")]
    [InlineData("en-US", "USD", "$123,456.78; 12.5%; Mar 4, 2026")]
    [InlineData("en-IN", "INR", "₹1,23,456.78; 12.5%; 4 Mar 2026")]
    [InlineData("zh-Hans-CN", "CNY", "CNY 123,456.78; 12.5%; 2026/3/4")]
    [InlineData("tr", "JPY", "¥12.345.678; %12,5; 4.03.2026")]
    [InlineData("<unknown>", "GBP", "£123,456.78; 12.5%; 4 Mar 2026")]
    public void Values_are_written_as_the_reader_writes_them(string tag, string currency, string expected)
    {
        var locale = Locale.Find(tag);

        var text = $"{locale.Money(12_345_678, currency)}; {locale.Percent(0.125)}; {locale.Day(new(2026, 3, 4))}";

        Assert.Equal(expected, text.Replace('\u00a0', ' '));
    }

    [Theory]
    [InlineData("en", "d MMM", "MMM yyyy")]
    [InlineData("en-US", "MMM d", "MMM yyyy")]
    [InlineData("de", "dd.MM", "MM.yyyy")]
    [InlineData("sv", "MM-dd", "yyyy-MM")]
    [InlineData("ar-SA", "d MMM", "MMM yyyy")]
    public void A_date_can_be_written_without_its_year_or_day(string tag, string dayAndMonth, string month) =>
        Assert.Equal((dayAndMonth, month), (Locale.Find(tag).DayAndMonthPattern, Locale.Find(tag).MonthPattern));
}
