using Ecom.Algorithms.Numerics;

namespace Ecom.Profiling.Reports;

/// <summary>Finds the first products whose buyers order again more or less often than others.</summary>
internal static class SecondOrders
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
        var variancePerBuyer = pooled * (1 - pooled);
        var deviation = Math.Sqrt(variancePerBuyer * ((1.0 / one.Buyers) + (1 / others)));
        var (ownShare, othersShare) = ((double)one.Again / one.Buyers, (all.Again - one.Again) / others);
        var zScore = Math.Abs(ownShare - othersShare) / deviation;
        return deviation == 0 ? 1 : 2 * (1 - NormalDistribution.Cumulative(zScore));
    }
}
