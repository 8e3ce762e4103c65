using Ecom.Fraud.Rules;

namespace Ecom.UnitTests.Fraud;

/// <summary>A rule that can never match is reported with the error position.</summary>
public sealed class RuleMatchingTests
{
    private static readonly Dictionary<string, string> _lists =
        new() { ["cards"] = "card", ["places"] = "shipping_address", ["domains"] = "email_domain" };

    [Theory]
    [InlineData("email == \"bob@example.com\"", 10)]
    [InlineData("\"203.0.113.5\" == ip", 1)]
    [InlineData("email_domain == \"Mailinator.com\"", 17)]
    [InlineData("email_domain in (\"example.com\", \"*.example.net\")", 33)]
    [InlineData("card_country == \"UK\"", 17)]
    [InlineData("card_country != \"ZZ\"", 17)]
    [InlineData("currency == \"pounds\"", 13)]
    [InlineData("card in list(\"typo\")", 1)]
    [InlineData("device in list(\"cards\")", 1)]
    [InlineData("amount > 5 and not ends_with(email_domain, \".RU\")", 44)]
    [InlineData("contains(email, \"example.com\")", 17)]
    [InlineData("starts_with(card, \"4\")", 19)]
    [InlineData("model_score > 50", 15)]
    [InlineData("amount > 100 and is_night >= 2", 30)]
    [InlineData("card_payments_1h < 0", 20)]
    [InlineData("-1 == goods_units", 1)]
    [InlineData("amount >= 50000 and amount < 10000", 30)]
    [InlineData("amount > 5 and card_payments_1h > 1 and 5 >= amount", 41)]
    public void A_value_that_no_payment_carries_is_reported_with_its_position(string when, int column)
    {
        var problem = Assert.Single(FindProblems(when));

        Assert.Equal(("never-matches", column), (problem.Code, problem.Column));
    }

    [Theory]
    [InlineData("card == \"0123456789abcdef0123456789abcdef\"")]
    [InlineData("email_domain == \"mailinator.com\" and card_country in (\"GB\", \"FR\")")]
    [InlineData("card in list(\"cards\") or billing_address in list(\"places\")")]
    [InlineData("amount > 100 and amount < 500 and model_score >= 1 and card_payments_1h <= 0 and amount_z_score < -1")]
    [InlineData("amount > 500 or amount < 100 or terminal_fraud_before_cleared < 0")]
    [InlineData("device == \"Till 7\" and starts_with(customer, \"VIP\") and currency != \"GBP\"")]
    public void Values_that_payments_carry_are_valid(string when) => Assert.Empty(FindProblems(when));

    [Fact]
    public void Default_rules_can_match() => Assert.All(DefaultRules.Create().Values, rule =>
    {
        Assert.Empty(FindProblems(rule.When));
        Assert.Empty(RuleMatching.Validate(CompiledCondition.CompilePoints(rule.Points ?? "0").Rule!, _lists));
        Assert.Empty(RuleMatching.Validate(rule.Text));
    });

    [Fact]
    public void A_name_in_braces_that_is_no_feature_is_reported() => Assert.Equal(
        ["There is no {ip_contry}. Did you mean {ip_country}?"],
        RuleMatching.Validate("Paid {value} of {threshold} from {ip_contry}, card from {card_country}."));

    private static IReadOnlyList<Ecom.Rules.Syntax.Diagnostic> FindProblems(string when)
    {
        Assert.True(RuleSchema.Language.TryCompile(when, out var rule, out var wrong), string.Join(' ', wrong));
        return RuleMatching.Validate(rule, _lists);
    }
}
