namespace Ecom.Forecasting.Markdowns;

/// <summary>Rounds, adds up and describes the outcomes of a markdown.</summary>
internal static class ClearanceOutcomes
{
    public static string DescribeLeftover(this ClearanceOutcome outcome, long units) =>
        $"Averaged over high and low demand, the leftover is {Math.Round(outcome.Leftover):N0} of {units:N0}";

    public static ClearanceOutcome From(
        (double Leftover, double Revenue, double Chance) exact, decimal taxFactor = 1) =>
        new((long)Math.Round(exact.Revenue), Math.Round(exact.Leftover, 1), Math.Round(exact.Chance, 2))
        {
            NetRevenue = (long)Math.Round(exact.Revenue / (double)taxFactor),
        };

    public static ClearanceOutcome Sum(MarkdownProduct[] products, Func<MarkdownProduct, ClearanceOutcome> get) =>
        From((
            products.Sum(one => get(one).Leftover),
            products.Sum(one => (double)get(one).Revenue),
            1 - (products.Sum(one => one.Units * (1 - get(one).ChanceOfClearing))
                / Math.Max(1, products.Sum(one => one.Units))))) with
        {
            NetRevenue = products.Any(one => get(one).NetRevenue is null)
                ? null
                : (long?)products.Sum(one => (double?)get(one).NetRevenue),
        };
}
