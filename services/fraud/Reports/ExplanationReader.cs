using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Reports;

/// <summary>Explains a stored decision with the rules and features of its time.</summary>
internal sealed class ExplanationReader(
    DecisionStore decisions, DecisionListReader list, RuleSetStore ruleSets, RingReader rings)
{
    public async Task<DecisionExplanation?> FindAsync(string paymentId, CancellationToken cancellation)
    {
        if (await decisions.FindAsync(paymentId, cancellation) is not { } decision
            || await list.FindAsync(decision.PaymentId, cancellation) is not { } payment)
        {
            return null;
        }

        var rules = (await ruleSets.FindAsync(decision.DecidedBy, cancellation))?.Rules ?? [];
        return new DecisionExplanation
        {
            Payment = payment,
            Decision = DecisionResponse.From(decision),
            Reasons =
            [
                .. decision.Reasons.Select(reason => new WeightedReason
                {
                    Code = reason.Code,
                    Text = reason.Text,
                    Weight = reason.Contribution is null
                        ? rules.FirstOrDefault(rule => rule.Code == reason.Code)?.Rule.Weight
                        : null,
                    Contribution = reason.Contribution,
                }),
            ],
            Features = [.. Describe(decision.Facts.Vector, decision.Amount.BaseCurrency)],
            RingId = await rings.FindIdAsync(decision.CustomerId, cancellation),
        };
    }

    // Of a feature that exists with and without this payment, one sentence is enough.
    private static IEnumerable<FeatureSentence> Describe(
        IReadOnlyDictionary<string, double?> features, string currency) =>
        from feature in features
        where feature.Value is not null && feature.Key != "amount" && !Counter.IsFeature(feature.Key)
            && SignalDescriptions.IsWorthShowing(feature.Key, feature.Value.Value)
            && !features.ContainsKey(feature.Key + FeatureDescriptions.WithThis)
        let text = SignalDescriptions.Explain(feature.Key, features)
            ?? FeatureDescriptions.Sentence(feature.Key, feature.Value!.Value, double.NaN, currency)
        select new FeatureSentence
        {
            Name = feature.Key,
            Value = feature.Value!.Value,
            Subject = SignalDescriptions.FindSubject(feature.Key) ?? FeatureDescriptions.FindEntity(feature.Key)
                ?? (feature.Key.Split('_')[0] is ("ring" or "shop") and var subject ? subject : "payment"),
            Text = feature.Key.EndsWith(FeatureDescriptions.WithThis, StringComparison.Ordinal)
                ? $"{text.TrimEnd('.')}, including this payment."
                : text,
        };
}
