using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Scoring;

/// <summary>Finds the review price at which the number of reviews matches the team's capacity.</summary>
internal static class ReviewBudget
{
    public const string SkippedCode = "budget:exceeded";

    /// <summary>Returns a reason for an allowed payment if it would have been held with a larger budget.</summary>
    public static FraudReason? ExplainSkipped(double score, CostPolicy policy, long amount, bool isAuthenticated) =>
        policy.ReviewPrice == 0 || score <= policy.ReviewThreshold(amount, isAuthenticated)
            ? null
            : new FraudReason
            {
                Code = SkippedCode,
                Text = "The payment was worth a review, but the review budget went to larger risks.",
                Value = score,
                Threshold = policy.PricedThreshold(amount, isAuthenticated),
            };

    /// <summary>Returns the price at which the model's reviews fit into what rules and blocks leave over.</summary>
    /// <remarks>A case is one review, so an attack cannot use up the budget and then pass.</remarks>
    public static double ComputePrice(IReadOnlyList<ScoredPayment> payments, CostPolicy policy, long capacity)
    {
        var byRequired = payments.Index()
            .GroupBy(one => (one.Item.CaseId, one.Item.CaseId is null ? one.Index : 0), one => one.Item)
            .ToLookup(review => review.Any(payment =>
                payment is { CaseId: not null, ModelDecision: not nameof(FraudDecision.Review) }));
        return ComputePrice(
            byRequired[false].Select(review => review.Max(one => policy.ReviewGain(one.Score, one.Amount))),
            Math.Max(0, capacity - byRequired[true].Count()));
    }

    /// <summary>Returns the gain that a review must exceed.</summary>
    /// <param name="gains">The expected gain of reviewing each payment in the period.</param>
    /// <param name="capacity">The non-negative number of reviews available in the period.</param>
    /// <returns>0 if all payments with a positive gain can be reviewed.</returns>
    public static double ComputePrice(IEnumerable<double> gains, long capacity)
    {
        // A min-heap of the largest gains.
        var largest = new PriorityQueue<double, double>();
        var price = 0.0;
        foreach (var gain in gains.Where(gain => gain > 0))
        {
            largest.Enqueue(gain, gain);
            if (largest.Count > capacity)
            {
                price = Math.Max(price, largest.Dequeue());
            }
        }

        return price;
    }
}
