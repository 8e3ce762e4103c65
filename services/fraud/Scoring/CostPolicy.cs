using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Scoring;

/// <summary>Turns a calibrated probability into the decision with the lowest expected cost.</summary>
/// <remarks>
/// Follows C. Elkan, "The Foundations of Cost-Sensitive Learning", IJCAI 2001, with amount-dependent costs. Allowing a
/// fraud of amount a costs L = share · a + fee. Blocking a genuine payment costs I = share · a + insult cost. A review
/// has a fixed cost, misses a share of the frauds, and delays genuine customers. It must also gain more than the review
/// price, which is the gain of the last review that fits the daily budget, so the budget goes to the highest gains
/// rather than the first arrivals. Amounts are in minor units of the base currency.
/// </remarks>
internal sealed record CostPolicy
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

    /// <summary>The share of the amount that is lost when a fraud is allowed: 1 is all of it.</summary>
    public required double LossShare { get; init; }

    /// <summary>The fee for a chargeback, in minor units of the base currency.</summary>
    public required long DisputeFee { get; init; }

    /// <summary>The share of the amount that is lost when a genuine payment is blocked.</summary>
    public required double InsultShare { get; init; }

    /// <summary>The fixed cost of blocking a genuine payment, in minor units of the base currency.</summary>
    public required long InsultCost { get; init; }

    /// <summary>The cost of a manual review, in minor units of the base currency.</summary>
    public required long ReviewCost { get; init; }

    /// <summary>The share of frauds, from 0 to 1, that a manual review detects.</summary>
    public required double ReviewCatches { get; init; }

    /// <summary>
    /// The cost of delaying a genuine payment, as a share of the cost of blocking it. It is absent from policies of
    /// earlier releases, so their versions do not change.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double DelayShare { get; init; }

    /// <summary>
    /// The minimum expected gain of a review, in minor units of the base currency. It is 0 while the budget is not
    /// exhausted.
    /// </summary>
    public required double ReviewPrice { get; init; }

    /// <summary>
    /// The share of a fraud's cost that stays with the shop after 3-D Secure. Null in policies of earlier releases.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? AuthenticatedLossShare { get; init; }

    /// <summary>The share of genuine customers, from 0 to 1, who give up when asked for 3-D Secure.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double StepUpAbandonment { get; init; }

    /// <summary>The number of frauds that a model must have been trained on to block a payment.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int MinFraudsToBlock { get; init; }

    /// <summary>Whether an earlier release made the policy. It decides as it did, so that it can be verified.</summary>
    [JsonIgnore]
    public bool IsLegacy => AuthenticatedLossShare is null;

    /// <summary>A hash that changes with any of the values.</summary>
    [JsonIgnore]
    public string Version => _versions.GetValue(this, policy => $"costs-{Convert.ToHexStringLower(
        SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(policy)))[..12]}");

    /// <summary>Returns the decision with the lowest expected cost.</summary>
    /// <param name="score">The probability of fraud, from 0 to 1.</param>
    /// <param name="amount">The non-negative payment amount.</param>
    /// <param name="isAuthenticated">Whether the payment passed 3-D Secure, in which case it is at most held.</param>
    public FraudDecision Decide(double score, long amount, bool isAuthenticated = false)
    {
        if (IsLegacy)
        {
            return ReviewGain(score, amount) > ReviewPrice ? FraudDecision.Review
                : BlockCost(score, amount) < AllowCost(score, amount) ? FraudDecision.Block
                : FraudDecision.Allow;
        }

        return !isAuthenticated && score > BlockThreshold(amount) ? FraudDecision.Block
            : score > PricedThreshold(amount, isAuthenticated) ? FraudDecision.Review
            : FraudDecision.Allow;
    }

    /// <summary>Returns the weight of a model that was trained on so many frauds, or null if they suffice.</summary>
    /// <remarks>It has a floor, so that any model can tip a doubtful payment.</remarks>
    public double? GetCredibility(long frauds) =>
        frauds >= MinFraudsToBlock ? null : Math.Max(0.15, Math.Round((double)frauds / MinFraudsToBlock, 2));

    /// <summary>Returns what the shop loses if it takes a fraudulent payment.</summary>
    public double Loss(long amount, bool isAuthenticated = false) =>
        ((LossShare * amount) + DisputeFee) * (isAuthenticated ? AuthenticatedLossShare ?? 1 : 1);

    /// <summary>Returns the probability from which a review costs less than allowing the payment.</summary>
    public double ReviewThreshold(long amount, bool isAuthenticated, double price = 0) => BreakEven(
        ReviewCost + price, DelayShare * Insult(amount), ReviewCatches * Loss(amount, isAuthenticated));

    /// <summary>Returns the probability from which a review also gains more than the review price.</summary>
    public double PricedThreshold(long amount, bool isAuthenticated) => Math.Max(
        ReviewThreshold(amount, isAuthenticated),
        Math.Min(MaxPricedThreshold, ReviewThreshold(amount, isAuthenticated, ReviewPrice)));

    /// <summary>Returns the probability from which asking for 3-D Secure costs less than allowing.</summary>
    public double StepUpThreshold(long amount) =>
        BreakEven(0, StepUpAbandonment * Insult(amount), StepUpCatches * Loss(amount));

    /// <summary>Returns the probability from which blocking costs less than both a review and allowing.</summary>
    public double BlockThreshold(long amount)
    {
        var (loss, insult) = (Loss(amount), Insult(amount));
        var spared = (1 - DelayShare) * insult;
        return Math.Max(
            insult / Math.Max(1, insult + loss),
            (spared - ReviewCost) / Math.Max(1, spared + ((1 - ReviewCatches) * loss)));
    }

    /// <summary>
    /// Returns the expected gain of a review over the better of allowing and blocking. A loss is negative.
    /// </summary>
    /// <param name="score">The probability of fraud, from 0 to 1.</param>
    /// <param name="amount">The non-negative payment amount.</param>
    public double ReviewGain(double score, long amount) =>
        Math.Min(AllowCost(score, amount), BlockCost(score, amount))
        - ReviewCost
        - ((1 - ReviewCatches) * AllowCost(score, amount))
        - (DelayShare * BlockCost(score, amount));

    private static double BreakEven(double fixedCost, double costIfGenuine, double gainIfFraud) =>
        Math.Clamp((fixedCost + costIfGenuine) / Math.Max(1, gainIfFraud + costIfGenuine), MinThreshold, MaxThreshold);

    private double Insult(long amount) => (InsultShare * amount) + InsultCost;

    private double AllowCost(double score, long amount) => score * Loss(amount);

    private double BlockCost(double score, long amount) => (1 - score) * Insult(amount);
}
