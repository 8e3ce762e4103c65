using Ecom.Api.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;

namespace Ecom.UnitTests.Fraud;

public sealed class NamedFeatureTests
{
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
}
