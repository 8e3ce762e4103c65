using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Rules;

namespace Ecom.UnitTests.Fraud;

/// <summary>Tests the promises of the default rules that no simulated situation covers.</summary>
public sealed class DefaultRulesTests
{
    private static readonly ReplayConfig _config = ReplayConfig.Create(new FraudOptions(), model: null);

    [Theory]
    [InlineData("authentication_failed")]
    [InlineData("code_check_failed")]
    [InlineData("address_check_failed")]
    public void A_failed_check_holds_the_smallest_payment_even_without_Redis(string check) =>
        Assert.Equal(FraudDecision.Review, Decide(Facts((check, 1)) with { WithoutHistory = true }));

    [Theory]
    [InlineData("code_check_failed", "card_known_days", 90)]
    [InlineData("code_check_failed", "is_declined", 1)]
    [InlineData("address_check_failed", "is_authenticated", 1)]
    public void A_failed_check_with_an_ordinary_explanation_does_not(string check, string feature, double value) =>
        Assert.Equal(FraudDecision.Allow, Decide(Facts((check, 1), (feature, value))));

    [Theory]
    [InlineData("address", "shipping_address", "trusted_addresses")]
    [InlineData("device", "device", "trusted_devices")]
    [InlineData("ip", "ip", "trusted_ips")]
    public void A_trusted_list_excuses_sharing_but_not_a_stolen_card(string identifier, string kind, string list)
    {
        var shared = Facts(($"{identifier}_cards_unusual", 50), ($"{identifier}_buyers_unusual", 50));
        var trusted = shared with
        {
            Texts = new Dictionary<string, string> { [kind] = "store" },
            Listed = [new ListHit(list, "store")],
        };

        Assert.Equal(FraudDecision.Review, Decide(shared));
        Assert.Equal(FraudDecision.Allow, Decide(trusted));
        Assert.Equal(FraudDecision.Review, Decide(trusted with { Vector = Facts(("card_known_frauds", 1)).Vector }));
    }

    [Theory]
    [InlineData("card_open_holds", 0, FraudDecision.Allow)]
    [InlineData("card_open_holds", 1, FraudDecision.Review)]
    [InlineData("card_purchases_1d_with_this", 2, FraudDecision.Allow)]
    [InlineData("card_purchases_1d_with_this", 7, FraudDecision.Review)]
    public void A_mildly_risky_order_is_held_after_a_hold_or_when_it_is_repeated(
        string feature, double value, FraudDecision expected) =>
        Assert.Equal(expected, Decide(Facts(
            ("gift_card_share", 1), ("buyer_is_new", 1), ("card_failures_1d", 0), (feature, value))));

    [Fact]
    public void Every_default_rule_is_short_and_stands_in_the_reference() => Assert.All(DefaultRules.All, one =>
    {
        Assert.InRange(one.Rule.When.Length + one.Rule.Points!.Length, 1, 400);
        Assert.Contains($"| `{one.Code}` | {one.Description} |", Repository.Read("docs/reference/rules.md"));
        Assert.Equal(one.Description, DefaultRules.Describe(one.Code, one.Rule.When));
        Assert.Null(DefaultRules.Describe(one.Code, "amount > 1"));
    });

    private static FraudDecision Decide(PaymentFacts facts) =>
        RiskCombiner.Decide(_config.Rules, facts, _config.Costs).Decision;

    private static PaymentFacts Facts(params (string Name, double? Value)[] values) => new()
    {
        Vector = new Dictionary<string, double?>(values.ToDictionary())
        {
            ["amount"] = 100,
            ["amount_over_shop_median"] = 0.02,
        },
    };
}
