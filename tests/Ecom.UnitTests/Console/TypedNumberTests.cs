using Ecom.Console.Components;
using Ecom.Console.Fraud.Rules;

namespace Ecom.UnitTests.Console;

public sealed class TypedNumberTests
{
    [Theory]
    [InlineData("7,5", 7.5)]
    [InlineData(" -4.80 ", -4.8)]
    [InlineData("0,125", 0.125)]
    [InlineData("1,200", null)]
    [InlineData("1.200,50", null)]
    [InlineData("£4.80", null)]
    [InlineData("1e3", null)]
    public void A_number_is_read_only_if_it_has_one_meaning(string text, double? expected) =>
        Assert.Equal((decimal?)expected, TypedNumber.Parse(text));

    [Theory]
    [InlineData("amount > 300.50", "300.50")]
    [InlineData("is_night == 1 and (amount >= 5 or amount<2)", "5 2")]
    [InlineData("amount > 1.5 * customer_mean_amount_365d", "")]
    [InlineData("customer_mean_amount_365d / amount > 0.5", "")]
    public void A_factor_in_a_condition_is_no_amount(string condition, string expected) =>
        Assert.Equal(expected, string.Join(' ', ConditionAmounts.Find(condition)));
}
