using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;

namespace Ecom.UnitTests.Fraud;

public sealed class BacktestTests
{
    private static readonly RuleSet _pastRules = new(new RuleSetContent
    {
        Features = "test",
        ReviewAt = 0.5,
        BlockAt = 0.9,
        Rules = [Named("big", 1, "amount >= 100", RuleAction.Block), Named("odd", 1, "amount == 7", RuleAction.Review)],
    });

    [Fact]
    public void A_version_replaces_the_rule_with_its_code_in_the_past_rule_set()
    {
        var test = new Backtest(Named("big", 2, "amount >= 1000", RuleAction.Block));

        test.Add(Payment("a", 150, FraudDecision.Block, fraudNow: false), _pastRules);
        test.Add(Payment("b", 1_500, FraudDecision.Block, fraudThen: true, fraudNow: true), _pastRules);
        test.Add(Payment("c", 7, FraudDecision.Review), _pastRules);

        var result = test.ToResult();
        Assert.Equal((3, 1, 1_500), (result.Payments, result.Held, result.HeldAmount));
        Assert.Equal(new LabelCounts { Frauds = 1, Caught = 1 }, result.KnownThen);
        Assert.Equal(new LabelCounts { Frauds = 1, Caught = 1 }, result.KnownNow);
        var change = Assert.Single(result.Changes);
        Assert.Equal((FraudDecision.Block, FraudDecision.Allow), (change.From, change.To));
        Assert.Equal((1, 0, 150), (change.Payments, change.Frauds, change.Amount));
        Assert.Equal([("a", false), ("b", true)], result.Samples.Select(sample => (sample.PaymentId, sample.Held)));
    }

    [Fact]
    public void Payments_whose_rules_were_not_stored_can_match_but_change_no_decision()
    {
        var test = new Backtest(Named("big", 2, "amount >= 10", RuleAction.Block));

        test.Add(Payment("a", 50, FraudDecision.Allow), null);

        var result = test.ToResult();
        Assert.Equal((1, 1), (result.Held, result.WithoutRules));
        Assert.Empty(result.Changes);
        Assert.Null(Assert.Single(result.Samples).WouldBe);
        Assert.Equal(1, result.KnownNow.Unlabelled);
    }

    [Fact]
    public void Features_not_yet_stored_are_reported_but_missing_values_are_not()
    {
        var test = new Backtest(Named(
            "odd", 1, "amount_over_customer_habit >= 5 and amount > 1 or model_score > 0.9 or currency == \"EUR\"",
            RuleAction.Review));
        var old = Payment("a", 50, FraudDecision.Allow);
        var ofNewCustomer = new Dictionary<string, double?> { ["amount"] = 50, ["amount_over_customer_habit"] = null };

        test.Add(old, _pastRules);
        test.Add(old with { PaymentId = "b" }, _pastRules);
        test.Add(old with { PaymentId = "c", Facts = new PaymentFacts { Vector = ofNewCustomer } }, _pastRules);

        Assert.Equal(KeyValuePair.Create("amount_over_customer_habit", 2L), Assert.Single(test.ToResult().NotStored));
    }

    private static NamedRule Named(string code, int version, string when, RuleAction action) => new()
    {
        Code = code,
        Version = version,
        Rule = new RuleDefinition { When = when, Weight = 0.1, Action = action, Text = "{value}" },
    };

    private static PastPayment Payment(
        string id, long amount, FraudDecision decision, bool? fraudThen = null, bool? fraudNow = null) => new()
        {
            PaymentId = id,
            AttemptedAt = DateTimeOffset.UnixEpoch,
            BaseAmount = amount,
            Facts = new PaymentFacts { Vector = new Dictionary<string, double?> { ["amount"] = amount } },
            Policy = new CostOptions().ToPolicy(0, "EUR"),
            Decision = decision,
            FraudThen = fraudThen,
            FraudNow = fraudNow,
        };
}
