using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Scoring;

/// <summary>Derives thresholds and decisions from the costs.</summary>
internal static class CostPolicyExtensions
{
    // Every decision needs the version. A field would be copied by "with", and would take part in equality.
    private static readonly ConditionalWeakTable<CostPolicy, string> _versions = [];

    // Whatever the costs, a payment that is more likely fraud than not is held, and one without evidence is not.
    private const double MaxThreshold = 0.5;
    private const double MinThreshold = 0.005;

    // The review price lets only doubtful payments pass, so an attack gains nothing by exhausting the budget.
    private const double MaxPricedThreshold = 0.25;

    // The share of frauds that fail or abandon 3-D Secure.
    private const double StepUpCatches = 0.9;

    extension(CostPolicy policy)
    {
        /// <summary>A hash that changes with any of the values.</summary>
        public string Version => _versions.GetValue(policy, costs => $"costs-{Convert.ToHexStringLower(
            SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(costs)))[..12]}");

        /// <summary>Returns the decision with the lowest expected cost.</summary>
        /// <param name="score">The probability of fraud, from 0 to 1.</param>
        /// <param name="amount">The non-negative payment amount.</param>
        /// <param name="isAuthenticated">Whether the payment passed 3-D Secure, and so is at most held.</param>
        public FraudDecision Decide(double score, long amount, bool isAuthenticated = false) =>
            !isAuthenticated && score > policy.BlockThreshold(amount) ? FraudDecision.Block
            : score > policy.PricedThreshold(amount, isAuthenticated) ? FraudDecision.Review
            : FraudDecision.Allow;

        /// <summary>Returns what the shop loses if it takes a fraudulent payment.</summary>
        public double Loss(long amount, bool isAuthenticated = false) =>
            ((policy.LossShare * amount) + policy.DisputeFee)
            * (isAuthenticated ? policy.AuthenticatedLossShare : 1);

        /// <summary>Returns the probability from which a review costs less than allowing the payment.</summary>
        public double ReviewThreshold(long amount, bool isAuthenticated, double price = 0) => BreakEven(
            fixedCost: policy.ReviewCost + price,
            costIfGenuine: policy.DelayShare * policy.Insult(amount),
            gainIfFraud: policy.ReviewCatches * policy.Loss(amount, isAuthenticated));

        /// <summary>Returns the probability from which a review also gains more than the review price.</summary>
        public double PricedThreshold(long amount, bool isAuthenticated) => Math.Max(
            policy.ReviewThreshold(amount, isAuthenticated),
            Math.Min(MaxPricedThreshold, policy.ReviewThreshold(amount, isAuthenticated, policy.ReviewPrice)));

        /// <summary>Returns the probability from which asking for 3-D Secure costs less than allowing.</summary>
        public double StepUpThreshold(long amount) =>
            BreakEven(0, policy.StepUpAbandonment * policy.Insult(amount), StepUpCatches * policy.Loss(amount));

        /// <summary>Returns the probability from which blocking costs less than both a review and allowing.</summary>
        public double BlockThreshold(long amount)
        {
            var (loss, insult) = (policy.Loss(amount), policy.Insult(amount));
            var spared = (1 - policy.DelayShare) * insult;
            return Math.Max(
                insult / Math.Max(1, insult + loss),
                (spared - policy.ReviewCost) / Math.Max(1, spared + ((1 - policy.ReviewCatches) * loss)));
        }

        /// <summary>
        /// Returns the expected gain of a review over the better of allowing and blocking. A loss is negative.
        /// </summary>
        /// <param name="score">The probability of fraud, from 0 to 1.</param>
        /// <param name="amount">The non-negative payment amount.</param>
        public double ReviewGain(double score, long amount) =>
            Math.Min(policy.AllowCost(score, amount), policy.BlockCost(score, amount))
            - policy.ReviewCost
            - ((1 - policy.ReviewCatches) * policy.AllowCost(score, amount))
            - (policy.DelayShare * policy.BlockCost(score, amount));

        private double Insult(long amount) => (policy.InsultShare * amount) + policy.InsultCost;

        private double AllowCost(double score, long amount) => score * policy.Loss(amount);

        private double BlockCost(double score, long amount) => (1 - score) * policy.Insult(amount);
    }

    private static double BreakEven(double fixedCost, double costIfGenuine, double gainIfFraud) =>
        Math.Clamp((fixedCost + costIfGenuine) / Math.Max(1, gainIfFraud + costIfGenuine), MinThreshold, MaxThreshold);
}
