namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Finds markdowns, and divides a product's days into blocks that do not mistake them.</summary>
/// <remarks>
/// Shops mark goods down because demand is fading, so the weeks after a markdown cannot be compared with those before
/// it. Only the jump on its first day, against the trend around it, is due to the price (Hausman and Rapson,
/// "Regression discontinuity in time", 2018).
/// </remarks>
internal sealed class LastingCuts
{
    /// <summary>The days on each side of a cut that show its effect.</summary>
    public const int DaysAround = 14;

    /// <summary>The units needed around a cut. A trend that is fitted to fewer exaggerates the jump.</summary>
    public const int MinUnits = 10;

    // In levels of one percent.
    private const int DeepCut = 20;
    private const int SmallCut = 5;

    // A price that returns sooner is a promotion or a test.
    private const int LastingDays = 29;

    private readonly int _minCut;

    /// <summary>
    /// Allowing for a trend costs most of a cut's evidence. Small cuts therefore count as markdowns only in a shop
    /// where sales fell before clearly more cuts than they rose (a sign test at two standard deviations).
    /// </summary>
    public LastingCuts(IReadOnlyList<PricedSales> all)
    {
        int[] falls =
        [
            .. from product in all
               from day in Enumerable.Range(product.FirstDay, product.Days.Length).Skip(2 * DaysAround)
               where IsCut(product, day, SmallCut)
               select Math.Sign(GetUnitsBefore(product, day - DaysAround) - GetUnitsBefore(product, day)),
        ];
        _minCut = falls.Sum() > 2 * Math.Sqrt(falls.Sum(Math.Abs)) ? SmallCut : DeepCut;
    }

    /// <summary>Returns the numbers of the days in a period on which the product was marked down.</summary>
    public IEnumerable<int> Find(PricedSales product, int first, int days) =>
        Enumerable.Range(first, days).Where(day => IsCut(product, day, _minCut));

    /// <summary>Returns the parts of a block between its cuts.</summary>
    public IEnumerable<PriceBlock> GetBlocksBetween(PricedSales product, int first, double[] traffic)
    {
        int[] ends = [0, .. Find(product, first, traffic.Length).Select(day => day - first), traffic.Length];
        return ends.Zip(ends.Skip(1), (from, to) => new PriceBlock(product, first + from, traffic[from..to]));
    }

    /// <summary>Returns the days around a cut, given the traffic from an earlier first day.</summary>
    public static PriceBlock GetBlockAround(PricedSales product, int cut, int first, double[] traffic) => new(
        product, cut - DaysAround, traffic[(cut - first - DaysAround)..(cut - first + DaysAround)], hasTrend: true);

    private static float GetUnitsBefore(PricedSales product, int end) =>
        Enumerable.Range(end - DaysAround, DaysAround).Sum(day => product.On(day).Units);

    private static bool IsCut(PricedSales product, int day, int minCut)
    {
        if (!product.On(day).IsOnSale)
        {
            return false;
        }

        // The shop may have been closed, or the product sold out, on the days before.
        var before = day - 1;
        while (before > product.FirstDay && !product.On(before).IsOnSale)
        {
            before--;
        }

        return product.On(before) is { IsOnSale: true } old && StaysAtMost(product, day, old.Level - minCut);
    }

    private static bool StaysAtMost(PricedSales product, int first, int level)
    {
        for (var day = first; day < first + LastingDays; day++)
        {
            if (product.On(day) is { IsOnSale: true } sale && sale.Level > level)
            {
                return false;
            }
        }

        return true;
    }
}
