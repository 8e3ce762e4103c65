using Ecom.Api.Profiling;
using Ecom.Console.Customers.Audiences;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.References;
using Ecom.Recommendation.Filters;
using Ecom.Rules.Syntax;
using Ecom.Shops.Tables;

namespace Ecom.UnitTests.Rules;

public sealed class MoneyLiteralTests
{
    [Theory]
    [InlineData("amount > 19.99 GBP and count > 1", "amount > 1999 and count > 1")]
    [InlineData("amount in (0.07 eur, -5EUR)", "amount in (7, -500)")]
    [InlineData("amount > 500 JPY + 1.5 KWD", "amount > 500 + 1500")]
    [InlineData("amount > 500 and 5 not in (1,2)", "amount > 500 and 5 not in (1, 2)")]
    public void An_amount_with_a_currency_is_its_minor_units(string text, string meaning) =>
        Assert.Equal(meaning, ExpressionText.Write(Vector.Compile(text).Expression));

    [Theory]
    [InlineData("amount > 1.000 EUR", "2 decimal places")]
    [InlineData("amount > 5.5 JPY", "0 decimal places")]
    [InlineData("amount in (1,000 GBP)", "without commas")]
    [InlineData("amount > 24,90 EUR", "without commas")]
    [InlineData("amount > 99999999999999999999999999999999 GBP", "found 'GBP'")]
    public void An_ambiguous_amount_is_refused(string text, string message) =>
        Assert.Contains(message, Assert.Single(Vector.Errors(text)).Message, StringComparison.Ordinal);

    [Fact]
    public void Every_currency_has_the_digits_of_the_shops_table() => Assert.All(
        Repository.Read("shared/Ecom.Shops/Tables/currencies.txt").Split('\n').Select(line => line.Split(' ')[0])
            .Where(code => code.Length == 3),
        code => Assert.True(new Vector().Holds($"1 {code} == 1e{Currencies.MinorDigits(code)}")));

    [Theory]
    [InlineData("GBP", true)]
    [InlineData("USD", false)]
    public void Filters_and_audiences_take_only_the_shops_currency(string currency, bool isValid)
    {
        var filter = FilterExpression.Get($"price <= 19.99 {currency} and name != \"5 EUR\"")!;
        var audience = new AudienceRequest
        {
            Purpose = "marketing",
            Condition = $"spent > 49.99 GBP and count_events(\"Product Viewed\", price > 5.50 {currency}) > 0",
        };

        Assert.Equal(isValid ? null : "currency", filter.FindError("GBP")?.Code);
        Assert.Equal(isValid, audience.Validate([], new AudienceGraph([]), "GBP", needsName: false, out _).Count == 0);
    }

    [Fact]
    public void The_audience_builder_writes_and_reads_major_units()
    {
        var draft = new ConditionDraft("spent > 4999 and orders >= 2", 2);

        draft.SwitchToFormula("GBP");

        Assert.Equal("spent > 49.99 GBP and orders >= 2", draft.Text);
        Assert.Equal("49.99", new ConditionDraft(draft.Text!, 2).Clauses[0].Value);
    }
}
