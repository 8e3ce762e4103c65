namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>A product's expected stock on each day from today.</summary>
/// <param name="Product">The projected product.</param>
/// <param name="Stock">The units at the end of each day. They are negative while back-orders wait.</param>
/// <param name="Unmet">The demand of each day that finds no stock.</param>
/// <param name="Returned">The units that come back into stock on each day.</param>
/// <param name="Orders">The new orders that the path includes.</param>
public sealed record StockPath(
    StockProjection Product, double[] Stock, double[] Unmet, double[] Returned, IReadOnlyList<PlannedOrder> Orders)
{
    /// <summary>The smallest demand that matters: it rounds to one unit.</summary>
    public const double MinUnits = 0.5;

    private const int ShortageDays = 28;

    /// <summary>The demand of each day that finds no stock and does not wait for it.</summary>
    public double[] Lost { get; } = Product.DemandWaits ? new double[Unmet.Length] : Unmet;

    /// <summary>The first day on which demand finds no stock, or null if the stock lasts.</summary>
    public int? RunsOutDay => FindShortage(0);

    /// <summary>
    /// The last day on which an order arrives before the stock runs out. It is negative if that day has passed, and
    /// null if no order is needed or possible. A shortage that ends before an order could arrive is skipped.
    /// </summary>
    public int? LastOrderDay => FindShortage(Arrival) is { } next
        ? Product.GetLastOrderDay(IsSoldOut(Arrival) && next < Arrival + ShortageDays ? RunsOutDay : next)
        : null;

    /// <summary>The demand that a shortage loses before an order of today could arrive.</summary>
    public double UnavoidableLoss => Lost.Take(Arrival).Skip(RunsOutDay ?? Arrival).Sum();

    private int Arrival => Product.GetArrival(0);

    /// <summary>Returns the first day of a shortage, ignoring the trickle of demand outside a season.</summary>
    /// <remarks>A slow seller's demand is no trickle while it reaches half of its later mean.</remarks>
    public int? FindShortage(int firstDay) => FindShortage(Unmet, firstDay);

    internal static int? FindShortage(double[] lost, int firstDay)
    {
        var remaining = lost.Skip(firstDay).Sum();
        for (var day = firstDay; day < lost.Length && remaining >= MinUnits; day++)
        {
            var min = Math.Min(MinUnits, remaining / (lost.Length - day) * ShortageDays / 2);
            if (lost[day] > ReorderRule.Tolerance && lost.Skip(day).Take(ShortageDays).Sum() >= min)
            {
                return day;
            }

            remaining -= lost[day];
        }

        return null;
    }

    private bool IsSoldOut(int day) => Stock[day] <= Returned[day] + ReorderRule.Tolerance;
}
