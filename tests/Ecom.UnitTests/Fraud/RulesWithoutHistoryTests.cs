using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;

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

    [Theory]
    [InlineData("card_payments_30d > 5", FraudDecision.Review)]
    [InlineData("card_payments_30d > 5 and amount < 100", FraudDecision.Block)]
    [InlineData("card_payments_30d > 5 or amount > 100", FraudDecision.Allow)]
    public void A_payment_that_its_history_might_clear_is_not_blocked(string allowWhen, FraudDecision expected)
    {
        var rules = new RuleSet(new RuleSetContent
        {
            Features = "1",
            ReviewAt = 0.5,
            BlockAt = 0.9,
            Rules = [Create(RuleAction.Block, "amount > 100"), Create(RuleAction.Allow, allowWhen)],
        });
        var facts = new PaymentFacts
        {
            Vector = new Dictionary<string, double?> { ["amount"] = 500 },
            Texts = new Dictionary<string, string>(),
            WithoutHistory = true,
        };

        Assert.Equal(expected, rules.Evaluate(facts).Decision);

        static NamedRule Create(RuleAction action, string when) => new()
        {
            Code = $"{action}",
            Version = 1,
            Rule = new RuleOptions { When = when, Weight = 0, Text = "Why." }.ToDefinition() with { Action = action },
        };
    }
}
