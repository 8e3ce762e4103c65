using Ecom.Analytics.Stats;
using Microsoft.AspNetCore.Http;

namespace Ecom.UnitTests.Analytics;

public sealed class ReportParameterTests
{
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
