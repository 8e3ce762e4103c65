using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Shops.Privacy;
using Ecom.Testing;

namespace Ecom.UnitTests.Fraud;

/// <summary>Tests how points, weights, the model and the costs combine into a decision.</summary>
public sealed class GradedDecisionTests
{
    private static readonly CostPolicy _policy = new CostOptions().ToPolicy(0, "GBP");

    [Fact]
    public void Points_add_up_across_groups_and_give_the_probability()
    {
        var result = Decide(Facts(), Graded("-1"), Graded("2", "a"), Graded("amount / 2000", "a"), Graded("2"));

        Assert.Equal([("r2", 5.0), ("r3", 2), ("r0", -1)], result.Reasons.Select(r => (r.Code, r.Contribution ?? 0)));
        Assert.Equal(
            new FraudRisk
            {
                Probability = 0.5, Level = "high", ExpectedLoss = 5_750, Threshold = 0.073733, Source = "rules",
            },
            result.Risk);
    }

    [Theory]
    [InlineData("3.4", 10_000, null, FraudDecision.Allow)]
    [InlineData("3.5", 10_000, null, FraudDecision.Review)]
    [InlineData("5.1", 100, null, FraudDecision.Allow)]
    [InlineData("5.2", 100, null, FraudDecision.Review)]
    [InlineData("4.9", 10_000, "authenticated", FraudDecision.Allow)]
    [InlineData("6", 0, "authenticated", FraudDecision.Review)]
    [InlineData("1000", 10_000, null, FraudDecision.Review)]
    public void Points_hold_from_the_threshold_of_the_costs_where_the_score_is_a_half(
        string points, long amount, string? authentication, FraudDecision expected)
    {
        var result = Decide(Facts(amount, authentication), Graded(points));

        Assert.Equal(expected, result.Decision);
        Assert.Equal(expected == FraudDecision.Review, result.Score >= 0.5);
        Assert.Equal(expected == FraudDecision.Review, result.Risk!.Probability >= result.Risk.Threshold);
    }

    [Fact]
    public void An_unsuspicious_payment_has_a_risk_but_no_reasons()
    {
        var result = Decide(Facts(), Graded("1"), Graded("-1"), Graded("card_payments_1h"));

        Assert.Empty(result.Reasons);
        Assert.Equal((0, 0.002473), (result.Score, result.Risk!.Probability));
    }

    [Fact]
    public void Trust_does_not_weaken_a_rule_with_a_weight()
    {
        var result = Decide(Facts(), Graded("-5"), Weighted(0.5));

        Assert.Equal((FraudDecision.Review, 0.5), (result.Decision, result.Score));
    }

    [Theory]
    [InlineData("2", null, FraudDecision.Allow, false)]
    [InlineData("3.2", null, FraudDecision.Allow, true)]
    [InlineData("4", null, FraudDecision.Review, true)]
    [InlineData("4", "unavailable", FraudDecision.Review, false)]
    [InlineData("8", null, FraudDecision.Review, false)]
    public void A_customer_is_asked_once_and_only_if_passing_releases_the_payment(
        string points, string? authentication, FraudDecision expected, bool stepUp)
    {
        var facts = Facts(authentication: authentication) with { CanStepUp = true };

        var result = Decide(facts, Graded(points));

        Assert.Equal((expected, stepUp), (result.Decision, result.StepUp));
        Assert.False(Decide(facts with { CanStepUp = false }, Graded(points)).StepUp);
        Assert.False(Decide(facts with { Texts = new Dictionary<string, string>() }, Graded(points)).StepUp);
    }

    [Theory]
    [InlineData(500, null, FraudDecision.Block)]
    [InlineData(61, null, FraudDecision.Review)]
    [InlineData(0, null, FraudDecision.Review)]
    [InlineData(500, "authenticated", FraudDecision.Allow)]
    public void A_model_decides_only_as_far_as_its_training_goes(
        int frauds, string? authentication, FraudDecision expected) => Assert.Equal(
        expected, Decide(Facts(authentication: authentication), Model(0.9999, frauds), Graded("2")).Decision);

    [Fact]
    public void A_model_that_has_seen_authentication_can_hold_an_authenticated_payment() => Assert.Equal(
        FraudDecision.Review,
        Decide(Facts(authentication: "authenticated"), Model(0.99, second: "is_authenticated")).Decision);

    [Theory]
    [InlineData("Score", 0.99, FraudDecision.Block, 0.99, "model:score r0")]
    [InlineData("Block", 0.99, FraudDecision.Block, 0.99, "r0")]
    [InlineData("Allow", 0.99, FraudDecision.Allow, 0.25, "r0")]
    [InlineData("Review", 0.01, FraudDecision.Review, 0.25, "r0")]
    [InlineData("Score", 0.1, FraudDecision.Review, 0.5, "model:score r0")]
    public void The_stricter_decision_wins_and_is_listed_first_and_an_allow_rule_overrides_the_model(
        string action, double probability, FraudDecision expected, double score, string codes)
    {
        var rule = Weighted(0.25) with { Action = Enum.Parse<RuleAction>(action) };

        var result = Decide(Facts(), Model(probability), rule);

        Assert.Equal((expected, score), (result.Decision, Math.Round(result.Score, 6)));
        Assert.Equal(codes.Split(' '), result.Reasons.Select(reason => reason.Code));
    }

    [Theory]
    [InlineData(28, 0, FraudDecision.Allow)]
    [InlineData(0, 0, FraudDecision.Review)]
    [InlineData(28, 1, FraudDecision.Review)]
    public void The_model_does_not_hold_an_account_for_a_strangers_fraud_with_its_address(
        int deviceDays, int ownFrauds, FraudDecision expected)
    {
        var facts = Facts();
        var vector = new Dictionary<string, double?>(facts.Vector)
        {
            ["mailbox_known_frauds"] = 1,
            ["customer_known_frauds"] = ownFrauds,
            ["card_known_days"] = 28,
            ["device_known_days"] = deviceDays,
        };

        Assert.Equal(expected, Decide(facts with { Vector = vector }, Model(0.3)).Decision);
    }

    [Theory]
    [InlineData(0.6, 500, "0", "high", true)]
    [InlineData(0.6, 61, "0", "high", true)]
    [InlineData(0.01, 500, "10", "high", false)]
    [InlineData(0.01, 500, "0", "low", true)]
    public void Only_the_model_gives_a_calibrated_risk(
        double probability, int frauds, string points, string level, bool calibrated)
    {
        var risk = Decide(Facts(), Model(probability, frauds), Graded(points)).Risk!;

        Assert.Equal((level, calibrated), (risk.Level, risk.Calibrated));
    }

    [Fact]
    public void A_model_with_few_frauds_holds_by_its_own_score()
    {
        var result = Decide(Facts(), Model(0.1, frauds: 61), Graded("0"));

        Assert.Equal((FraudDecision.Review, 0.1), (result.Decision, Math.Round(result.Risk!.Probability, 3)));
    }

    [Fact]
    public void A_model_that_only_tips_the_balance_is_listed_after_the_stronger_rule() => Assert.Equal(
        ["r0", "model:score"], Decide(Facts(), Model(0.1), Graded("3")).Reasons.Select(reason => reason.Code));

    [Theory]
    [InlineData("card_payments_1h >= 0", 0.01, FraudDecision.Review)]
    [InlineData("amount < 0", 0.9999, FraudDecision.Review)]
    [InlineData("card_payments_1h >= 0 or amount > 0", 0.01, FraudDecision.Block)]
    public void A_masked_card_never_blocks_on_its_own(string when, double probability, FraudDecision expected)
    {
        var facts = new PaymentFacts
        {
            Vector = new Dictionary<string, double?> { ["amount"] = 10_000, ["card_payments_1h"] = 9 },
            Texts = new Dictionary<string, string>
            {
                ["card"] = new PersonalData(new byte[32]).Card("411111******1111")!.Hash,
            },
        };
        var rule = Graded("1") with { When = when, Action = RuleAction.Block };

        Assert.Equal(expected, Decide(facts, Model(probability), rule).Decision);
    }

    [Fact]
    public void A_clearance_silences_the_model_and_the_group_but_no_other_evidence()
    {
        var facts = Facts() with { ClearedReasons = ["r0", ModelReasons.Prefix] };

        var result = Decide(facts, Model(0.99), Graded("6", "a"), Graded("5", "a"), Graded("1"));

        Assert.Equal((FraudDecision.Allow, "r2"), (result.Decision, Assert.Single(result.Reasons).Code));
    }

    [Theory]
    [InlineData("amount > 1", null, 0, "points")]
    [InlineData("amont", null, 0, "points")]
    [InlineData("", null, 0, "points")]
    [InlineData("1", null, 0.5, "weight")]
    [InlineData("1", "No Code", 0, "group")]
    public void An_invalid_rule_names_the_field(string? points, string? group, double weight, string field) =>
        Assert.Equal([field], (Weighted(weight) with { Points = points, Group = group }).Validate(out _).Keys);

    private static RiskResult Decide(PaymentFacts facts, params RuleDefinition[] rules) =>
        RiskCombiner.Decide(CreateSet(rules), facts, _policy);

    private static RiskResult Decide(PaymentFacts facts, ServedModel model, params RuleDefinition[] rules)
    {
        var assessment = model.Assess(facts.Vector, _policy, 10_000);
        facts = facts with { Opinion = assessment.Prediction };
        return RiskCombiner.Decide(CreateSet(rules), facts, _policy, assessment);
    }

    private static RuleSet CreateSet(RuleDefinition[] rules) => new(new RuleSetContent
    {
        Features = "test",
        ReviewAt = 0.5,
        BlockAt = 0.9,
        Rules = [.. rules.Select((rule, at) => new NamedRule { Code = $"r{at}", Version = 1, Rule = rule })],
    });

    private static ServedModel Model(double probability, int frauds = 500, string second = "is_night") => new(
        1,
        PlantedFraudModel.Create(
            9_000, probability, 0.001, DateTimeOffset.UnixEpoch, names: ["amount", second, "other"], frauds: frauds),
        "GBP");

    private static RuleDefinition Weighted(double weight) =>
        new() { When = "amount >= 0", Weight = weight, Action = RuleAction.Score, Text = "A reason." };

    private static RuleDefinition Graded(string points, string? group = null) =>
        Weighted(0) with { Points = points, Group = group };

    private static PaymentFacts Facts(long amount = 10_000, string? authentication = null)
    {
        var vector = new Dictionary<string, double?> { ["amount"] = amount, ["is_authenticated"] = null };
        var texts = new Dictionary<string, string> { ["card"] = "c1" };
        if (authentication is not null)
        {
            texts["authentication"] = authentication;
            vector["is_authenticated"] = authentication == "authenticated" ? 1 : 0;
        }

        return new PaymentFacts { Vector = vector, Texts = texts };
    }
}
