using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;
using Xunit;

namespace Ecom.UnitTests.Fraud;

public sealed class RulesWithoutHistoryTests
{
    [Theory]
    [InlineData("amount > 100 and currency == \"GBP\"", true)]
    [InlineData("is_missing(card_country_differs_from_ip)", true)]
    [InlineData("amount > 100 or card_payments_1h > 3", true)]
    [InlineData("not (amount < 100 and card_payments_1h > 3)", true)]
    [InlineData("amount > 100 and not (card_payments_1h > 3)", false)]
    [InlineData("not (amount < 100 or card_payments_1h > 3)", false)]
    [InlineData("coalesce(card_payments_1h, 0) == 0", false)]
    [InlineData("is_missing(customer_is_new)", false)]
    [InlineData("not (model_score > 0.5)", false)]
    [InlineData("not (events_30d(\"Signed Up\") > 0)", false)]
    public void A_rule_matches_only_if_the_history_cannot_change_its_result(string when, bool matches)
    {
        var rule = new RuleOptions { When = when, Weight = 0.5, Text = "A reason." }.ToDefinition();
        Assert.Empty(rule.Validate(out var compiled));
        var facts = new PaymentFacts
        {
            Vector = new Dictionary<string, double?> { ["amount"] = 500 },
            Texts = new Dictionary<string, string> { ["currency"] = "GBP" },
        };

        Assert.True(RuleSchema.ToSlots(facts).Matches(compiled!));
        Assert.Equal(matches, RuleSchema.ToSlots(facts with { WithoutHistory = true }).Matches(compiled!));
    }
}
