using Ecom.Analytics.Stats;
using Ecom.Shops;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace Ecom.UnitTests.Analytics;

public sealed class ReportParameterTests
{
    [Theory]
    [InlineData("2025-12-01", "2025-12-31", "previous", "2025-11-01 2025-11-30")]
    [InlineData("2025-11-01", "2025-11-30", "previous", "2025-10-01 2025-10-31")]
    [InlineData("2025-01-01", "2025-03-31", "previous", "2024-10-01 2024-12-31")]
    [InlineData("2025-11-02", "2025-11-30", "previous", "2025-10-04 2025-11-01")]
    [InlineData("2025-11-01", "2025-11-30", "days", "2025-10-02 2025-10-31")]
    public void Whole_months_are_compared_with_whole_months(string from, string to, string compare, string expected)
    {
        var period = Period.Parse(Period.ParseDay(from, "from"), Period.ParseDay(to, "to"), default);

        var earlier = period.Compare(compare, new Shop(Options.Create(new ShopOptions())), default).Period;

        Assert.Equal(expected, $"{earlier.From:O} {earlier.To:O}");
    }

    [Theory]
    [InlineData("channel", "Email", "email")]
    [InlineData("channel", "Paid search", "paid_search")]
    [InlineData("device", "Mobile", "mobile")]
    [InlineData("device", "", "")]
    [InlineData("coupon", "Sale", "Sale")]
    public void Fixed_values_ignore_case(string name, string value, string expected) =>
        Assert.Equal(expected, Assert.Single(Filters.Parse([$"{name}:{value}"])[Dimension.Parse(name)]!));

    [Theory]
    [InlineData("channel:emial")]
    [InlineData("device:phone")]
    public void An_impossible_value_is_rejected(string filter) =>
        Assert.Throws<BadHttpRequestException>(() => Filters.Parse([filter]));

    [Theory]
    [InlineData("01/02/2026")]
    [InlineData("x")]
    public void An_invalid_day_is_rejected_with_the_format(string text) => Assert.Equal(
        "from must be a date in the form YYYY-MM-DD, such as 2026-02-01.",
        Assert.Throws<BadHttpRequestException>(() => Period.ParseDay(text, "from")).Message);
}
