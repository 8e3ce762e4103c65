using Ecom.Forecasting.Sales;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Provides the rows that the forecasting service would read from its database.</summary>
/// <param name="shop">The shop.</param>
/// <param name="first">The first day of the history.</param>
/// <param name="end">The day after the origin.</param>
internal sealed class StoredSales(ShopDemand shop, int first, int end)
{
    // The rule for unusually large orders is that of SalesStore.
    private const long OutlierFactor = 10;
    private const double UsualShare = 0.8;
    private const int MinOrders = 5;

    /// <summary>The 80th percentile of the units in the shop's order lines.</summary>
    public int UsualUnits { get; } = GetPercentile(
        shop.Products.SelectMany(product => product.Lines).Where(line => line.Day >= first && line.Day < end),
        UsualShare);

    /// <summary>Returns the units above which an order line of a product is set aside.</summary>
    public static long GetMaxUnits((int Day, int Units)[] lines, int usualUnits) => OutlierFactor * lines.Length switch
    {
        >= MinOrders => GetPercentile(lines, UsualShare),
        > 1 => Math.Max(usualUnits, GetPercentile(lines, 0.5)),
        _ => usualUnits,
    };

    /// <summary>Returns a product's sales. On a day with lost demand, its orders shrink with its units.</summary>
    public ProductSales GetSales(ShopProduct product)
    {
        var lines = Array.FindAll(
            product.Lines, line => line.Day >= first && line.Day < end && product.Sales[line.Day] > 0);
        var max = GetMaxUnits(lines, UsualUnits);
        var (units, orders) = (new long[end], new long[end]);
        foreach (var line in lines.Where(line => line.Units <= max))
        {
            units[line.Day] += line.Units;
            orders[line.Day]++;
        }

        int[] days = [.. lines.Select(line => line.Day).Distinct().Order()];
        long[] Sold(long[] wanted) => Array.ConvertAll(
            days, day => (long)Math.Ceiling(wanted[day] * product.Sales[day]!.Value / product.Demand[day]));
        return new ProductSales
        {
            ProductId = product.Id,
            Days = Array.ConvertAll(days, shop.FirstDay.AddDays),
            Units = Sold(units),
            Orders = Sold(orders),
            UnitsSetAside = lines.Where(line => line.Units > max).Sum(line => line.Units),
            LastDay = product.LastDay,
        };
    }

    public IEnumerable<StockOut> GetStockOuts(ShopProduct product)
    {
        for (var day = first; day < end; day++)
        {
            var start = day;
            while (day < end && product.Sales[day] is null)
            {
                day++;
            }

            if (day > start)
            {
                yield return new StockOut
                {
                    ProductId = product.Id,
                    InStock = shop.FirstDay.AddDays(start - 1),
                    Back = day < end ? shop.FirstDay.AddDays(day) : null,
                };
            }
        }
    }

    private static int GetPercentile(IEnumerable<(int Day, int Units)> lines, double share)
    {
        int[] sizes = [.. lines.Select(line => line.Units)];
        Array.Sort(sizes);
        return sizes.Length == 0 ? 1 : sizes[(int)Math.Ceiling(share * sizes.Length) - 1];
    }
}
