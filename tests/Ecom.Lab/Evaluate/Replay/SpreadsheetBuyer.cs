using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Evaluate.Replay;

/// <summary>Orders up to a level when the stock on hand and on order falls to the reorder point.</summary>
/// <remarks>Like the service, it knows the first and last days of sale, and which product replaces which.</remarks>
/// <param name="policy">The lead time, review period and cover.</param>
/// <param name="meanDays">The days whose mean it expects, or null to expect the same weeks of last year.</param>
/// <param name="getSafetyStock">Returns the safety stock, given the expected demand and its variance.</param>
internal sealed class SpreadsheetBuyer(
    StockPolicyOptions policy, int? meanDays, Func<double, double, double> getSafetyStock) : IBuyer
{
    public const int YearDays = 364;

    private StockPolicy[] _levels = [];
    private int[] _lastOrderDays = [];

    public Task PlanAsync(ShopDemand shop, int day)
    {
        var groups = shop.Products.ToLookup(product => product.Group);
        _levels = [.. shop.Products.Select(product => GetLevels(shop, product, FindPredecessor(product), day))];
        _lastOrderDays = [.. shop.Products.Select(product => GetEnd(shop, product) - 1 - policy.LeadTime)];
        return Task.CompletedTask;

        // Colours change between editions, so each variant takes the mean of the old ones in its size.
        ShopProduct[] FindPredecessor(ShopProduct product) => product.Launch?.Replaces is { } group
            ? [.. groups[group].Where(old => GetSize(old) == GetSize(product))]
            : [];
    }

    public double GetOpeningStock(int product) => Math.Max(0, _levels[product].OrderUpTo);

    public int GetOrder(int product, int day, StockLedger stock) =>
        day > _lastOrderDays[product] ? 0 : _levels[product].Quantity(stock.Position);

    private static string? GetSize(ShopProduct product) => product.Options?.GetValueOrDefault("size");

    private static int GetEnd(ShopDemand shop, ShopProduct product) =>
        product.LastDay?.DayNumber - shop.FirstDay.DayNumber + 1 ?? int.MaxValue;

    private StockPolicy GetLevels(ShopDemand shop, ShopProduct product, ShopProduct[] predecessors, int day)
    {
        var first = Math.Max(day, product.FirstDay?.DayNumber - shop.FirstDay.DayNumber ?? 0);
        var reviewed = day + policy.ProtectionPeriods;
        var end = Math.Min(GetEnd(shop, product), reviewed + policy.CoverPeriods);
        if (first >= end)
        {
            return new StockPolicy(0, 0, 0);
        }

        ShopProduct[] sources = predecessors is [] ? [product] : predecessors;
        var recent = meanDays is { } days ? GetRecentSales(product, day, days) : null;
        var mean = recent?.Average();
        double[] demand = [.. Enumerable.Range(first, end - first).Select(coming =>
            mean ?? sources.Average(source => source.Sales[coming - YearDays] ?? 0))];
        var expected = demand.Take(reviewed - first).Sum();
        var sample = recent ?? demand;
        var variance = Math.Max(0, sample.Average(units => units * units) - Math.Pow(sample.Average(), 2));
        var safety = getSafetyStock(expected, variance * Math.Min(demand.Length, policy.ProtectionPeriods));
        return new StockPolicy(safety, expected + safety, demand.Sum() + safety);
    }

    // Days without stock do not count.
    private static double[] GetRecentSales(ShopProduct product, int day, int days) =>
    [
        .. Enumerable.Range(1, day).Select(back => product.Sales[day - back]).Where(units => units is not null)
            .Take(days).Select(units => units!.Value).DefaultIfEmpty(),
    ];
}
