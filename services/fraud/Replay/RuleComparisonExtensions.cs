using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;

namespace Ecom.Fraud.Replay;

/// <summary>Adds payments to a comparison of two rule sets.</summary>
internal static class RuleComparisonExtensions
{
    private const int MaxExamplesOfKind = 4;

    extension(RuleComparison comparison)
    {
        public RuleComparison With(PastPayment payment, RiskResult current, RiskResult offered, bool isRecomputed)
        {
            var reasons = (offered.Decision > current.Decision ? offered : current).Reasons;
            var example = new ChangedPayment(
                payment.PaymentId, current.Decision, offered.Decision, payment.FraudNow,
                reasons.Count > 0 ? reasons[0].Text : null);
            var isShown = current.Decision != offered.Decision && MaxExamplesOfKind > comparison.Examples.Count(
                one => (one.Current, one.Offered, one.Fraud) == (example.Current, example.Offered, example.Fraud));
            return comparison with
            {
                From = comparison.From ?? payment.AttemptedAt,
                To = payment.AttemptedAt,
                Payments = comparison.Payments + 1,
                Frauds = comparison.Frauds + (payment.FraudNow == true ? 1 : 0),
                Recomputed = comparison.Recomputed + (isRecomputed ? 1 : 0),
                Current = comparison.Current.With(current.Decision, payment.FraudNow),
                Offered = comparison.Offered.With(offered.Decision, payment.FraudNow),
                Examples = isShown ? [.. comparison.Examples, example] : comparison.Examples,
            };
        }
    }
}

/// <summary>Counts the payments that a rule set stops.</summary>
internal static class RuleTotalsExtensions
{
    extension(RuleTotals totals)
    {
        public RuleTotals With(FraudDecision decision, bool? fraud) => decision == FraudDecision.Allow ? totals : new()
        {
            Blocked = totals.Blocked + (decision == FraudDecision.Block ? 1 : 0),
            Held = totals.Held + (decision == FraudDecision.Review ? 1 : 0),
            Caught = totals.Caught + (fraud == true ? 1 : 0),
            FalsePositives = totals.FalsePositives + (fraud == false ? 1 : 0),
        };
    }
}
