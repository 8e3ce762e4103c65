namespace Ecom.Algorithms.Inventory;

/// <summary>The demand between the sale that triggers an order and the order's arrival.</summary>
/// <remarks>
/// A sale triggers the order, so stock must cover the demand that follows a sale rather than an average day. For bursty
/// demand that is several times larger. Each past unit is one sample, consisting of the rest of its day and the
/// following lead time.
/// </remarks>
/// <param name="Mean">Its mean.</param>
/// <param name="Variance">Its variance.</param>
/// <param name="Usual">The unconditional mean demand in a lead time.</param>
public sealed record LeadTimeDemand(double Mean, double Variance, double Usual)
{
    /// <param name="series">Units of each day, oldest first.</param>
    /// <param name="leadTime">Days from an order to its arrival, at least 0.</param>
    /// <returns>Null if there was no sale at least one lead time ago.</returns>
    public static LeadTimeDemand? Estimate(ReadOnlySpan<double> series, int leadTime)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(leadTime);
        var (units, sum, squares, all) = (0.0, 0.0, 0.0, 0.0);
        for (var day = 0; day < series.Length; day++)
        {
            all += series[day];
            var sold = Math.Round(series[day]);
            if (sold >= 1 && day + leadTime < series.Length)
            {
                var after = 0.0;
                foreach (var later in series.Slice(day + 1, leadTime))
                {
                    after += later;
                }

                // The rest of the day is 0 for its last unit, sold − 1 for its first.
                units += sold;
                sum += sold * (after + ((sold - 1) / 2));
                squares += sold * ((after * after) + (after * (sold - 1)) + ((sold - 1) * ((2 * sold) - 1) / 6));
            }
        }

        var mean = sum / units;
        return units == 0 ? null : new LeadTimeDemand(
            mean, Math.Max(0, (squares / units) - (mean * mean)), leadTime * all / series.Length);
    }
}
