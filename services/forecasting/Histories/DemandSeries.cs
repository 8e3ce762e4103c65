using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Sales;

namespace Ecom.Forecasting.Histories;

/// <summary>
/// The daily demand for one product, with the shop's sales on the same days. A day without sales is 0 unless the
/// product was out of stock.
/// </summary>
/// <remarks>
/// Full weeks of a stock-out are removed, so that weekdays stay aligned. The remaining stock-out days are filled with
/// earlier sales on the same weekday.
/// </remarks>
/// <param name="Units">Units of each day.</param>
/// <param name="Orders">Orders of the product on the same days.</param>
/// <param name="Shop">Order lines of the whole shop on the same days.</param>
/// <param name="Days">The days.</param>
internal sealed record DemandSeries(double[] Units, double[] Orders, double[] Shop, DateOnly[] Days)
{
    // A pause is compared with the days before it. It is too long for chance below this probability, and a longer one
    // than the maximum is an off-season or the end of the product.
    private const int UsualDays = 56;
    private const double MinChanceOfPause = 0.001;
    private const int MaxPauseDays = 180;

    /// <summary>The series of a product that has never sold.</summary>
    public static DemandSeries Empty { get; } = new([], [], [], []);

    /// <summary>Whether each day was filled in for a stock-out; empty if none was.</summary>
    public bool[] IsFilled { get; init; } = [];

    /// <param name="sales">Sales of the product; at least one day.</param>
    /// <param name="stockOuts">When it was out of stock.</param>
    /// <param name="shop">Order lines of the whole shop by day.</param>
    /// <param name="origin">Last day of the series.</param>
    /// <param name="maxDays">
    /// The maximum number of days to look back. The series is shorter if the first sale was later.
    /// </param>
    public static DemandSeries From(
        ProductSales sales,
        IEnumerable<StockOut> stockOuts,
        IReadOnlyDictionary<DateOnly, long> shop,
        DateOnly origin,
        int maxDays)
    {
        var first = sales.Days[0];
        var start = first > origin.AddDays(1 - maxDays) ? first : origin.AddDays(1 - maxDays);
        var units = new double[origin.DayNumber - start.DayNumber + 1];
        var orders = new double[units.Length];
        var hadSale = new bool[units.Length];
        for (var sale = 0; sale < sales.Days.Length; sale++)
        {
            var day = sales.Days[sale].DayNumber - start.DayNumber;
            if (day >= 0 && day < units.Length)
            {
                units[day] += sales.Units[sale];
                orders[day] += sales.Orders[sale];
                hadSale[day] = true;
            }
        }

        var outOfStock = new bool[units.Length];
        foreach (var stockOut in stockOuts)
        {
            Mark(outOfStock, hadSale, stockOut, start);
        }

        var (series, places) = StockedDays.Filter(units, outOfStock);
        DateOnly[] days = [.. places.Select(start.AddDays)];
        return new DemandSeries(
            series,
            StockedDays.Filter(orders, outOfStock).Units,
            [.. days.Select(day => (double)shop.GetValueOrDefault(day))],
            days)
        {
            IsFilled = Array.ConvertAll(places, day => outOfStock[day]),
        };
    }

    /// <summary>Returns the series with days without sales before its first.</summary>
    public DemandSeries Prepend(int count, IReadOnlyDictionary<DateOnly, long> shop)
    {
        DateOnly[] days = [.. Enumerable.Range(-count, count).Select(Days[0].AddDays)];
        return new DemandSeries(
            [.. new double[count], .. Units],
            [.. new double[count], .. Orders],
            [.. days.Select(day => (double)shop.GetValueOrDefault(day)), .. Shop],
            [.. days, .. Days])
        {
            IsFilled = IsFilled is [] ? [] : [.. new bool[count], .. IsFilled],
        };
    }

    // A stock-out starts after the last sale, unless the shop reported stock later. A day with sales is never a
    // stock-out.
    private static void Mark(bool[] outOfStock, bool[] hadSale, StockOut stockOut, DateOnly start)
    {
        var end = Math.Min(
            outOfStock.Length, stockOut.Back is { } back ? back.DayNumber - start.DayNumber : int.MaxValue);
        var inStock = stockOut.InStock is { } known ? known.DayNumber - start.DayNumber : -1;
        if (stockOut.FirstReport?.DayNumber - start.DayNumber is int report && !HadSoldOut(hadSale, report))
        {
            inStock = report - 1;
        }

        for (var day = end - 1; day > inStock && day >= 0 && !hadSale[day]; day--)
        {
            outOfStock[day] = true;
        }
    }

    // A first report of 0 does not say since when. It explains the pause before it only if chance does not.
    private static bool HadSoldOut(bool[] hadSale, int report)
    {
        var before = hadSale.AsSpan(0, Math.Clamp(report, 0, hadSale.Length));
        var sold = before[..(before.LastIndexOf(true) + 1)];
        var pause = before.Length - sold.Length;
        var chanceOfSale = (double)sold[Math.Max(0, sold.Length - UsualDays)..].Count(true) / UsualDays;
        return pause <= MaxPauseDays && Math.Pow(1 - chanceOfSale, pause) < MinChanceOfPause;
    }
}
