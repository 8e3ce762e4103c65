using System.ComponentModel.DataAnnotations;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// The <c>Fraud:Costs</c> settings: the costs of wrong decisions, in minor units of the base currency, and the team's
/// review capacity. The decision thresholds are derived from them.
/// </summary>
internal sealed class CostOptions
{
    /// <summary>The share of the amount that is lost when a fraud is allowed.</summary>
    [Range(0.0, 10.0)]
    public double LossShare { get; init; } = 1;

    /// <summary>The additional cost of a dispute. The default is about 15 euros.</summary>
    [Range(0L, 1_000_000_000L)]
    public long? DisputeFee { get; init; }

    /// <summary>The share of the amount (the margin) that is lost when a genuine payment is blocked.</summary>
    [Range(0.0, 10.0)]
    public double InsultShare { get; init; } = 0.3;

    /// <summary>The additional cost of blocking a genuine customer. The default is about 20 euros.</summary>
    [Range(0L, 1_000_000_000L)]
    public long? InsultCost { get; init; }

    /// <summary>The cost of one review. The default is about 3 euros.</summary>
    [Range(0L, 1_000_000_000L)]
    public long? ReviewCost { get; init; }

    /// <summary>The share of frauds that a review detects.</summary>
    [Range(0.0, 1.0)]
    public double ReviewCatches { get; init; } = 0.9;

    /// <summary>The cost of holding a genuine payment for review, as a share of the cost of blocking it.</summary>
    [Range(0.0, 1.0)]
    public double DelayShare { get; init; } = 0.1;

    /// <summary>
    /// The number of cases that the team can review per day, including those flagged by rules. If more would be worth
    /// reviewing, the model selects those with the highest gain.
    /// </summary>
    [Range(0, 1_000_000)]
    public int ReviewsPerDay { get; init; } = 200;

    /// <summary>
    /// The share of a fraud's cost that stays with the shop after 3-D Secure. The liability shift has exceptions, and
    /// the fraud still counts towards the shop's fraud rate.
    /// </summary>
    [Range(0.0, 1.0)]
    public double AuthenticatedLossShare { get; init; } = 0.25;

    /// <summary>The share of genuine customers who give up when asked for 3-D Secure.</summary>
    [Range(0.0, 1.0)]
    public double StepUpAbandonment { get; init; } = 0.1;

    /// <summary>The number of frauds that a model must have been trained on to block a payment.</summary>
    [Range(0, int.MaxValue)]
    public int MinFraudsToBlock { get; init; } = 500;

    public CostPolicy ToPolicy(double reviewPrice, string currency)
    {
        var euro = Currencies.MinorUnitsPerEuro(currency);
        return new CostPolicy
        {
            LossShare = LossShare,
            DisputeFee = DisputeFee ?? 15 * euro,
            InsultShare = InsultShare,
            InsultCost = InsultCost ?? 20 * euro,
            ReviewCost = ReviewCost ?? 3 * euro,
            ReviewCatches = ReviewCatches,
            DelayShare = DelayShare,
            ReviewPrice = reviewPrice,
            AuthenticatedLossShare = AuthenticatedLossShare,
            StepUpAbandonment = StepUpAbandonment,
            MinFraudsToBlock = MinFraudsToBlock,
        };
    }
}
