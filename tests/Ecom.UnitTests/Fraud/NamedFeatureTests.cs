using System.Text.Json;
using Ecom.Api.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Screening;
using Ecom.Shops.Privacy;
using Ecom.Simulator.Situations;

namespace Ecom.UnitTests.Fraud;

public sealed class NamedFeatureTests
{
    private static readonly Dictionary<string, RuleOptions> _defaults = new(GradedRules.Create());

    // The payments for which a rule deliberately differs from its released version.
    private static readonly Dictionary<string, string> _changes = new()
    {
        ["customer_many_cards"] = "is_missing(card) or tries_another_card",
        ["mailbox_many_cards"] = "is_missing(card) or tries_another_card",
        ["phone_many_cards"] = "is_missing(card) or tries_another_card",
        ["device_many_cards"] = "is_missing(card) or tries_another_card",
        ["address_many_cards"] = "like_a_workplace",
        ["ip_many_cards"] =
            "is_missing(card) or like_a_workplace or ip_is_gateway or ip_keeps_failing or tries_another_card",
        ["network_many_cards"] = "is_missing(card) or like_a_workplace or ip_is_gateway",
        ["bin_many_cards"] = "is_missing(card) or like_a_workplace or ip_is_gateway",
        ["ring_new_accounts"] = "ip_is_gateway",
        ["shop_many_gift_cards"] = "is_missing(card)",
        ["card_repeated_risk"] = "is_missing(card)",
        ["card_declines"] = "tries_another_card",
        ["customer_declines"] = "tries_another_card",
        ["mailbox_declines"] = "tries_another_card",
        ["device_declines"] = "tries_another_card",
        ["customer_takeover"] = "is_missing(device)",
        ["customer_takeover_gift_cards"] = "is_missing(device)",
        ["shop_declines"] = "bystander",
    };

    [Fact]
    [Trait("Category", "Slow")]
    public void The_default_rules_give_the_points_of_the_released_formulas()
    {
        var released = JsonSerializer.Deserialize<Dictionary<string, RuleOptions>>(
            Repository.Read("tests/Ecom.UnitTests/Fraud/released-graded-rules.json"))!;
        var payments = PlayFamilies().Select(RuleSchema.ToSlots).ToArray();

        Assert.All(released.Keys, code =>
        {
            var (before, after) = (Prepare(released[code]), Prepare(_defaults[code]));
            var changed = CompiledCondition.Compile(_changes.GetValueOrDefault(code, "false")).Rule!;
            var same = payments.Where(payment => payment.Evaluate(changed) == false).ToArray();

            Assert.Contains(same, payment => payment.Matches(before.Compiled));
            Assert.Equal(same.Select(one => Evaluate(before, one)), same.Select(one => Evaluate(after, one)));
        });
    }

    [Fact]
    public void Every_default_rule_is_short_and_has_a_sentence() => Assert.All(_defaults, rule =>
    {
        Assert.InRange(rule.Value.When.Length + rule.Value.Points!.Length, 1, 400);
        Assert.Matches(@"^[A-Z][^{}_]+\.$", RuleDescriptions.Find(rule.Key, rule.Value.When));
        Assert.Null(RuleDescriptions.Find(rule.Key, "amount > 1"));
    });

    [Fact]
    public void A_named_feature_reads_an_older_vector_and_follows_a_late_bank_result()
    {
        var rule = CompiledCondition.Compile("nothing_to_gain and not field(\"renewal\")").Rule!;
        var stored = new PaymentFacts
        {
            Vector = new Dictionary<string, double?> { ["shipping_address_differs_from_billing"] = 0 },
        };
        var confirmed = RuleSchema.ToSlots(new BankResult { AvsResult = "match" }.ApplyTo(stored));

        Assert.Equal((false, true), (RuleSchema.ToSlots(stored).Matches(rule), confirmed.Matches(rule)));
        Assert.Equal(
            [("nothing_to_gain", 1, null), ("address_check", null, "match")],
            rule.Explain(confirmed.ViewFor(rule)).Conditions[0].Features.Take(2)
                .Select(one => (one.Name, one.Number, one.Text)));
    }

    private static PreparedRule Prepare(RuleOptions rule) =>
        new(new() { Code = "rule", Version = 1, Rule = rule.ToDefinition() }, "GBP") { Evidence = 0, Action = default };

    private static (double Points, double Value)? Evaluate(PreparedRule rule, FactSlots payment) =>
        payment.Matches(rule.Compiled) ? (rule.GetPoints(payment), rule.CreateReason(payment).Value) : null;

    private static IEnumerable<PaymentFacts> PlayFamilies()
    {
        var (config, personal) = (ReplayConfig.Create(new FraudOptions(), null), new PersonalData(new byte[32]));
        var random = new Random(1);
        foreach (var situation in Enumerable.Range(0, 3).SelectMany(at => Families.All.Select(one => one.Play(5, at))))
        {
            var replay = new PaymentReplay(config);
            foreach (var staged in situation)
            {
                var payment = JsonSerializer.SerializeToElement(staged.ToRequest(withBank: true))
                    .Deserialize<AssessRequest>(JsonSerializerOptions.Web)!.ToPayment("GBP", personal, staged.At);
                var vector = replay.Observe(payment);
                var facts = new PaymentFacts { Vector = vector, Texts = PaymentFacts.GetTexts(payment) };
                if (staged.IsEvaluated)
                {
                    yield return facts;
                    yield return Vary(facts, random);
                }
            }
        }
    }

    // An identifier's counts are missing together, and only payments without a card have cardholders.
    private static bool CanVary(KeyValuePair<string, double?> feature) => feature.Value is null
        ? feature.Key.Split('_').Intersect(["travel", "proxy", "disposable", "age"]).Any()
        : !feature.Key.Contains("cardholders", StringComparison.Ordinal);

    // Adds what the families lack, such as lists, holds, refunds, travel and an outage of Redis.
    private static PaymentFacts Vary(PaymentFacts facts, Random random)
    {
        var vector = NamedVector.From(facts.Vector);
        double[] others = [0, 1, 2, 6, 2_000];
        var values = vector.Select(one =>
            random.Next(4) == 0 && CanVary(one) ? others[random.Next(others.Length)] : one.Value ?? double.NaN);
        return facts with
        {
            Vector = new NamedVector(vector.Names, [.. values]),
            Listed =
            [
                .. GradedRules.Lists.Where(_ => random.Next(8) == 0)
                    .Select(list => new ListHit(list.Key, facts.Texts.GetValueOrDefault(list.Value, ""))),
            ],
            WithoutHistory = random.Next(40) == 0,
        };
    }
}
