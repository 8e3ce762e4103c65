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

    /// <summary>A hash that changes with any of the values.</summary>
    [JsonIgnore]
    public string Version => $"costs-{Convert.ToHexStringLower(
        SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(this)))[..12]}";

    /// <summary>Returns the decision with the lowest expected cost.</summary>
    /// <param name="score">The probability of fraud, from 0 to 1.</param>
    /// <param name="amount">The non-negative payment amount.</param>
    public FraudDecision Decide(double score, long amount) =>
        ReviewGain(score, amount) > ReviewPrice ? FraudDecision.Review
        : BlockCost(score, amount) < AllowCost(score, amount) ? FraudDecision.Block
        : FraudDecision.Allow;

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

    private double AllowCost(double score, long amount) => score * ((LossShare * amount) + DisputeFee);

    private double BlockCost(double score, long amount) => (1 - score) * ((InsultShare * amount) + InsultCost);
}
