namespace Ecom.Fraud.Scoring;

/// <summary>Finds the review price at which the number of reviews matches the team's capacity.</summary>
internal static class ReviewBudget
{
    /// <summary>Returns the gain that a review must exceed.</summary>
    /// <param name="gains">The expected gain of reviewing each payment in the period.</param>
    /// <param name="looks">The non-negative number of reviews available in the period.</param>
    /// <returns>0 if all payments with a positive gain can be reviewed.</returns>
    public static double PriceOf(IEnumerable<double> gains, long looks)
    {
        // A min-heap of the largest gains.
        var kept = new PriorityQueue<double, double>();
        var price = 0.0;
        foreach (var gain in gains.Where(gain => gain > 0))
        {
            kept.Enqueue(gain, gain);
            if (kept.Count > looks)
            {
                price = Math.Max(price, kept.Dequeue());
            }
        }

        return price;
    }
}
