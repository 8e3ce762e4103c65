using Ecom.Api.Fraud;
using Ecom.Contracts.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Rules;
using Microsoft.Extensions.Configuration;

namespace Ecom.UnitTests.Fraud;

public sealed class RuleSetTests
{
    [Fact]
    public void The_score_combines_the_weights_and_reasons_come_strongest_first()
    {
        var rules = Rules(
            ("light", Rule("amount >= 10", 0.2)), ("heavy", Rule("card_payments_1h >= 2", 0.5)),
            ("other", Rule("amount >= 1000", 0.9)));

        var result = rules.Evaluate(Facts(("amount", 10), ("card_payments_1h", 3)));

        Assert.Equal(1 - (0.5 * 0.8), result.Score, 12);
        Assert.Equal(["heavy", "light"], result.Reasons.Select(reason => reason.Code));
        Assert.Equal("3 of 2", result.Reasons[0].Text);
        Assert.Equal((3, 2), (result.Reasons[0].Value, result.Reasons[0].Threshold));
        Assert.Equal(FraudDecision.Review, result.Decision);
    }

    [Theory]
    [InlineData(0.49, "Score", FraudDecision.Allow)]
    [InlineData(0.5, "Score", FraudDecision.Review)]
    [InlineData(0.9, "Score", FraudDecision.Block)]
    [InlineData(0.1, "Review", FraudDecision.Review)]
    [InlineData(0.95, "Review", FraudDecision.Block)]
    [InlineData(0, "Block", FraudDecision.Block)]
    [InlineData(0.95, "Allow", FraudDecision.Allow)]
    public void The_stricter_of_score_and_action_decides_and_allow_beats_both(
        double weight, string action, FraudDecision expected) =>
        Assert.Equal(
            expected,
            Rules(("x", Rule("amount >= 1", weight, action))).Evaluate(Facts(("amount", 1))).Decision);

    [Fact]
    public void Allow_takes_precedence_over_block_and_block_over_review()
    {
        var (review, block, allow) = (
            ("review", Rule("amount >= 1", 0, "Review")), ("block", Rule("amount >= 1", 0, "Block")),
            ("allow", Rule("amount >= 1", 0, "Allow")));
        var facts = Facts(("amount", 1));

        Assert.Equal(FraudDecision.Block, Rules(review, block).Evaluate(facts).Decision);
        var allowed = Rules(review, block, allow).Evaluate(facts);
        Assert.Equal(FraudDecision.Allow, allowed.Decision);
        Assert.Equal("allow", allowed.Reasons[0].Code);
    }

    [Theory]
    [InlineData(2, "2")]
    [InlineData(1, "up to 2")]
    public void A_fact_about_several_identifiers_is_told_once(int ofMailbox, string count)
    {
        const string When = "customer_known_frauds >= 1 or mailbox_known_frauds >= 1 or device_known_frauds >= 1";
        var facts =
            Facts(("customer_known_frauds", 2), ("mailbox_known_frauds", ofMailbox), ("device_known_frauds", 2));

        var reason = Assert.Single(Rules(("x", Rule(When, 0.5) with { Text = "{facts}" })).Evaluate(facts).Reasons);

        Assert.Equal($"Known frauds with this account, with this mailbox and on this device: {count}.", reason.Text);
    }

    [Fact]
    public void A_sentence_can_name_features_and_a_rule_without_numbers_says_one_of_one()
    {
        var rule = Rule("card_country in (\"NG\")", 0.5) with
        {
            Text = "{card_country} at {ip_country}, {amount} of {value}/{threshold}",
        };

        var reason = Assert.Single(Rules(("x", rule)).Evaluate(new PaymentFacts
        {
            Vector = new Dictionary<string, double?> { ["amount"] = 7.25 },
            Texts = new Dictionary<string, string> { ["card_country"] = "NG" },
        }).Reasons);

        Assert.Equal("NG at unknown, 7.25 of 1/1", reason.Text);
        Assert.Equal((1, 1), (reason.Value, reason.Threshold));
    }

    [Theory]
    [InlineData("card_abroad", "Card from CA, internet connection in BR.")]
    [InlineData("card_abroad_new_customer", "New customer; bill to GB, goods to FR.")]
    [InlineData("ring_growth",
        "5 new customers of a day share devices, cards or an internet connection, and pay with few cards or, this "
        + "time, from abroad.")]
    public void A_weighted_rule_names_the_values_that_differ(string code, string text)
    {
        var result = Weighted().Evaluate(new PaymentFacts
        {
            Vector = new Dictionary<string, double?>
            {
                ["card_country_differs_from_ip"] = 1,
                ["shipping_country_differs_from_billing"] = 1,
                ["customer_is_new"] = 1,
                ["ring_new_customers_1d_with_this"] = 5,
                ["ring_customers_with_this"] = 5,
                ["ring_cards_with_this"] = 1,
                ["address_customers_30d_with_this"] = 1,
            },
            Texts = new Dictionary<string, string>
            {
                ["card_country"] = "CA",
                ["ip_country"] = "BR",
                ["billing_country"] = "GB",
                ["shipping_country"] = "FR",
            },
        });

        Assert.Equal(text, result.Reasons.Single(reason => reason.Code == code).Text);
    }

    [Fact]
    public void Reasons_report_negative_zero_as_zero_to_match_storage()
    {
        var reason = Assert.Single(Rules(("x", Rule("amount <= -0.0", 0.5))).Evaluate(Facts(("amount", -0.0))).Reasons);

        Assert.False(double.IsNegative(reason.Value));
        Assert.False(double.IsNegative(reason.Threshold));
    }

    [Fact]
    public void A_list_is_evaluated_as_it_was_when_the_payment_was_decided()
    {
        var rules = Rules(("x", Rule("card in list(\"stolen\") and device not in list(\"stolen\")", 0.5)));
        var facts = new PaymentFacts
        {
            Vector = new Dictionary<string, double?>(),
            Texts = new Dictionary<string, string> { ["card"] = "c1", ["device"] = "d1" },
        };

        Assert.Empty(rules.Evaluate(facts).Reasons);
        Assert.Single(rules.Evaluate(facts with { Listed = [new ListHit("stolen", "c1")] }).Reasons);
        Assert.Empty(rules.Evaluate(facts with { Listed = [new("stolen", "c1"), new("stolen", "d1")] }).Reasons);
    }

    [Fact]
    public void A_stored_set_evaluates_exactly_like_the_original()
    {
        var rules = ByDefault();
        var again = RuleSet.FromJson(rules.Json, rules.Version)!;

        foreach (var facts in RandomFacts(500))
        {
            var (one, other) = (rules.Evaluate(facts), again.Evaluate(facts));
            Assert.Equal(BitConverter.DoubleToInt64Bits(one.Score), BitConverter.DoubleToInt64Bits(other.Score));
            Assert.Equal(one.Reasons, other.Reasons);
            Assert.Equal(one.Decision, other.Decision);
        }
    }

    [Fact]
    public void Correlated_rules_count_once_and_do_not_block_together()
    {
        var rules = new RuleSet(Content(
            ("cards", Rule("amount >= 1", 0.6) with { Group = "crowd" }),
            ("customers", Rule("amount >= 2", 0.5, "Review") with { Group = "crowd" }),
            ("other", Rule("amount >= 3", 0.8)), ("heavy", Rule("amount >= 4", 0.9))));

        var crowd = rules.Evaluate(Facts(("amount", 2)));
        Assert.Equal((0.6, FraudDecision.Review), (Math.Round(crowd.Score, 12), crowd.Decision));
        Assert.Equal(["cards", "customers"], crowd.Reasons.Select(reason => reason.Code));
        var both = rules.Evaluate(Facts(("amount", 3)));
        Assert.Equal((0.92, FraudDecision.Review), (Math.Round(both.Score, 12), both.Decision));
        Assert.Equal(FraudDecision.Block, rules.Evaluate(Facts(("amount", 4))).Decision);
    }

    [Fact]
    public void Amounts_are_named_in_the_shops_currency()
    {
        var dear = Rule("amount > 50000 and customer_payments_1d < 9", 0.5) with
        {
            Text = "{value} is above {threshold}; {customer_payments_1d} payments, {customer_amount_1d}.",
        };
        var ratio = Rule("amount / customer_amount_1d >= 2", 0.5);
        var rules = new RuleSet(Content(("dear", dear), ("ratio", ratio)) with { Currency = "GBP" });

        var reasons = rules.Evaluate(
            Facts(("amount", 60_050), ("customer_payments_1d", 3), ("customer_amount_1d", 20_000))).Reasons;

        Assert.Equal("600.50 GBP is above 500 GBP; 3 payments, 200 GBP.", reasons[0].Text);
        Assert.Equal("3 of 2", reasons[1].Text);
    }

    [Theory]
    [InlineData("card_known_frauds", 1, FraudDecision.Review)]
    [InlineData("customer_known_frauds", 1, FraudDecision.Review)]
    [InlineData("mailbox_known_frauds", 1, FraudDecision.Review)]
    [InlineData("card_known_frauds", 2, FraudDecision.Block)]
    [InlineData("customer_known_frauds", 3, FraudDecision.Review)]
    [InlineData("device_customers_7d_with_this", 12, FraudDecision.Allow)]
    [InlineData("ip_customers_1d_with_this", 40, FraudDecision.Allow)]
    public void By_default_known_frauds_decide_and_widely_shared_entities_do_not(
        string feature, double value, FraudDecision expected) =>
        Assert.Equal(expected, ByDefault().Evaluate(
            Facts((feature, value), ("customer_fraud_age_days", 32), ("mailbox_fraud_age_days", 32))).Decision);

    [Fact]
    public void The_default_rules_are_valid_and_configuration_changes_one_condition()
    {
        var options = new ConfigurationBuilder().AddInMemoryCollection(new Dictionary<string, string?>
        {
            ["Rules:order_at_night:When"] = "amount >= 4",
            ["Rules:mine:When"] = "amount > 1",
            ["Rules:mine:Weight"] = "0.1",
            ["Rules:mine:Text"] = "Much.",
        }).Build().Get<FraudOptions>()!;

        Assert.True(Check(options).Succeeded);
        Assert.Equal(
            DefaultRules.Create()["order_at_night"] with { When = "amount >= 4" }, options.Rules["order_at_night"]);
        Assert.Equal(DefaultRules.Create().Count + 1, options.Rules.Count);
    }

    [Fact]
    public void An_invalid_rule_is_reported_with_the_error_position()
    {
        var rule = new RuleOptions { When = "amount > 1 and card_paymnts_1h > 1", Weight = 1.5, Text = " " };

        var failures = Check(new FraudOptions { Rules = new() { ["wrong"] = rule } }).Failures!.ToArray();

        Assert.Equal(3, failures.Length);
        Assert.All(failures, failure => Assert.Contains("Fraud:Rules:wrong", failure, StringComparison.Ordinal));
        Assert.Contains(
            "1:16: There is no feature 'card_paymnts_1h'. Did you mean 'card_payments_1h'?", failures[0],
            StringComparison.Ordinal);
    }

    private static Microsoft.Extensions.Options.ValidateOptionsResult Check(FraudOptions options) =>
        new FraudOptionsValidator().Validate(null, options);

    private static IEnumerable<PaymentFacts> RandomFacts(int count)
    {
        var random = new Random(11);
        for (var i = 0; i < count; i++)
        {
            yield return new PaymentFacts
            {
                Vector = PaymentVector.Names.ToDictionary(
                    name => name,
                    name => random.Next(8) == 0 ? null
                        : name.Contains("mean_amount", StringComparison.Ordinal) ? random.Next(2_000)
                        : name.Contains("differs", StringComparison.Ordinal) ? random.Next(2)
                        : (double?)random.Next(9)),
            };
        }
    }

    private static RuleSet ByDefault() => ReplayConfig.Create(new FraudOptions(), null).Rules;

    private static RuleSet Weighted() => new(Content(
    [
        .. new ConfigurationBuilder()
            .AddJsonFile(Path.Combine(Repository.Root, "tests/Ecom.Testing/weighted-rules.json"))
            .Build().Get<Dictionary<string, RuleOptions>>()!.Select(rule => (rule.Key, rule.Value.ToDefinition())),
    ]));

    private static RuleSet Rules(params (string Code, RuleDefinition Rule)[] rules) => new(Content(rules));

    private static RuleSetContent Content(params (string Code, RuleDefinition Rule)[] rules) => new()
    {
        Features = "test",
        ReviewAt = 0.5,
        BlockAt = 0.9,
        Rules = [.. rules.Select(rule => new NamedRule { Code = rule.Code, Version = 1, Rule = rule.Rule })],
    };

    private static RuleDefinition Rule(string when, double weight, string action = "Score") => new()
    {
        When = when,
        Weight = weight,
        Action = Enum.Parse<RuleAction>(action),
        Text = "{value} of {threshold}",
    };

    private static PaymentFacts Facts(params (string Name, double? Value)[] values) =>
        new() { Vector = values.ToDictionary(value => value.Name, value => value.Value) };
}
