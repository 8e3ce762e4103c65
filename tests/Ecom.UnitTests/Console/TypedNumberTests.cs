using Ecom.Console.Components;
using Ecom.Rules.Syntax;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.UnitTests.Console;

public sealed class TypedNumberTests
{
    [Theory]
    [InlineData("7,5", 7.5)]
    [InlineData(" -4.80 ", -4.8)]
    [InlineData("0,125", 0.125)]
    [InlineData("1,200", null)]
    [InlineData("1.200,50", 1200.5)]
    [InlineData("£4.80", null)]
    [InlineData("1,2,3", null)]
    public void A_number_is_read_only_if_it_has_one_meaning(string text, double? expected) =>
        Assert.Equal(expected?.ToDecimal(), TypedNumber.Parse(text));

    [Theory]
    [InlineData("de", "1.299,00", 2, 1299.0)]
    [InlineData("de", "1.299", 0, 1299.0)]
    [InlineData("de", "1.175", null, null)]
    [InlineData("de", "1,175", null, 1.175)]
    [InlineData("de", "4.80", 2, 4.8)]
    [InlineData("en", "12,5", 2, 12.5)]
    [InlineData("fr", "1.299", 2, null)]
    [InlineData("fr", "1 299,5", 2, 1299.5)]
    [InlineData("de-CH", "1’299.50", 2, 1299.5)]
    [InlineData("en-IN", "12,34,567", 0, 1234567.0)]
    [InlineData("en", "1,299,50", 2, null)]
    public void A_number_may_be_grouped_as_its_reader_does(string tag, string text, int? digits, double? expected)
    {
        Locale.Current = Locale.Find(tag);

        Assert.Equal(expected?.ToDecimal(), TypedNumber.Parse(text, digits));
    }

    [Theory]
    [InlineData("amount > 300.50", "300.50")]
    [InlineData("is_night == 1 and (amount >= 5 or amount<2)", "5 2")]
    [InlineData("amount > 1.5 * customer_mean_amount_365d", "")]
    [InlineData("customer_mean_amount_365d / amount > 0.5", "")]
    public void A_factor_in_a_condition_is_no_amount(string condition, string expected) =>
        Assert.Equal(expected, string.Join(' ', ConditionAmounts.Find(condition)));
}
