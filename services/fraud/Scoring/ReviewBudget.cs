namespace Ecom.Fraud.Scoring;

/// <summary>Finds the review price at which the number of reviews matches the team's capacity.</summary>
internal static class ReviewBudget
{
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
