using Ecom.Algorithms.Numerics;

namespace Ecom.Profiling.Reports;

/// <summary>The repeat rate of customers whose first order contained a product.</summary>
/// <param name="ProductId">The product id.</param>
/// <param name="Name">The product name, or null if it is unknown.</param>
/// <param name="Buyers">The number of customers whose first order contained the product.</param>
/// <param name="Again">The number of those customers who ordered again within the period.</param>
/// <param name="Share">The share of those customers who ordered again.</param>
/// <param name="OthersShare">The same share among customers whose first order did not contain the product.</param>
/// <param name="IsCertain">
/// Whether the difference is statistically significant, corrected for the number of products.
/// </param>
internal sealed record SecondOrder(
    string ProductId, string? Name, int Buyers, int Again, double Share, double OthersShare, bool IsCertain)
{
    private const double FalseDiscoveryRate = 0.05;

    /// <summary>Compares each product with all others and returns them with the highest repeat rate first.</summary>
    /// <param name="all">The counts for all first orders.</param>
    /// <param name="products">The counts for the first orders that contain each product.</param>
    public static IReadOnlyList<SecondOrder> Compare(FirstProduct all, IReadOnlyList<FirstProduct> products)
    {
        var compared = products
            .Where(one => one.Buyers < all.Buyers)
            .Select(one => (One: one, Chance: ComputePValue(one, all)))
            .OrderBy(one => one.Chance)
            .ToArray();

        // Among many products, some stand out by chance. This limits the false discovery rate to 5% (Benjamini and
        // Hochberg, Journal of the Royal Statistical Society B, 1995).
        var significant = 0;
        foreach (var (at, (_, pValue)) in compared.Index())
        {
            significant = pValue <= FalseDiscoveryRate * (at + 1) / compared.Length ? at + 1 : significant;
        }

        return [.. compared
            .Select((one, at) => new SecondOrder(
                one.One.ProductId!,
                one.One.Name,
                one.One.Buyers,
                one.One.Again,
                (double)one.One.Again / one.One.Buyers,
                (double)(all.Again - one.One.Again) / (all.Buyers - one.One.Buyers),
                at < significant))
            .OrderByDescending(one => one.Share)
            .ThenBy(one => one.ProductId, StringComparer.Ordinal)];
    }

    // A two-sided z-test of two proportions.
    private static double ComputePValue(FirstProduct one, FirstProduct all)
    {
        double others = all.Buyers - one.Buyers;
        var pooled = (double)all.Again / all.Buyers;
        var deviation = Math.Sqrt(pooled * (1 - pooled) * ((1.0 / one.Buyers) + (1 / others)));
        var difference = ((double)one.Again / one.Buyers) - ((all.Again - one.Again) / others);
        return deviation == 0 ? 1 : 2 * (1 - NormalDistribution.Cumulative(Math.Abs(difference) / deviation));
    }
}
