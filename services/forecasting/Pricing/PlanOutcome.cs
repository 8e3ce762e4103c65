namespace Ecom.Forecasting.Pricing;

/// <summary>The outcome of a plan over the compared days. Amounts are in minor units of the base currency.</summary>
/// <param name="Units">Expected demand, lost units included.</param>
/// <param name="UnitsLow80">Lower end of the 80 % interval.</param>
/// <param name="UnitsHigh80">Upper end of the 80 % interval.</param>
/// <param name="UnitsLow95">Lower end of the 95 % interval.</param>
/// <param name="UnitsHigh95">Upper end of the 95 % interval.</param>
/// <param name="UnitsLost">
/// The demand during the lead time that stock and open orders do not cover, or null if the stock is unknown.
/// </param>
/// <param name="Revenue">The revenue from the units that are not lost, or null if the price is unknown.</param>
/// <param name="RevenueLow80">Lower end of the 80 % interval.</param>
/// <param name="RevenueHigh80">Upper end of the 80 % interval.</param>
/// <param name="RevenueLow95">Lower end of the 95 % interval.</param>
/// <param name="RevenueHigh95">Upper end of the 95 % interval.</param>
/// <param name="Margin">The net revenue minus the cost of those units, or null if either is unknown.</param>
/// <param name="MarginLow80">Lower end of the 80 % interval.</param>
/// <param name="MarginHigh80">Upper end of the 80 % interval.</param>
/// <param name="MarginLow95">Lower end of the 95 % interval.</param>
/// <param name="MarginHigh95">Upper end of the 95 % interval.</param>
/// <param name="ReorderPoint">The stock level at which an order is due.</param>
/// <param name="Order">Units to order now; null if the stock is unknown.</param>
internal sealed record PlanOutcome(
    double Units,
    double UnitsLow80,
    double UnitsHigh80,
    double UnitsLow95,
    double UnitsHigh95,
    double? UnitsLost,
    long? Revenue,
    long? RevenueLow80,
    long? RevenueHigh80,
    long? RevenueLow95,
    long? RevenueHigh95,
    long? Margin,
    long? MarginLow80,
    long? MarginHigh80,
    long? MarginLow95,
    long? MarginHigh95,
    double ReorderPoint,
    int? Order)
{
    /// <summary>The revenue without tax, in minor units.</summary>
    public long? NetRevenue { get; init; }

    /// <summary>
    /// Creates the outcome from the sales at the expected demand and at the bounds of its two intervals.
    /// </summary>
    public static PlanOutcome From(
        PlanSales mean, PlanSales[] ends80, PlanSales[] ends95, double reorderPoint, int? order)
    {
        // When selling below cost, the highest demand gives the lowest margin.
        PlanSales[] inner = [mean, .. ends80];
        PlanSales[] outer = [.. inner, .. ends95];
        return new PlanOutcome(
            mean.Units,
            inner.Min(one => one.Units),
            inner.Max(one => one.Units),
            outer.Min(one => one.Units),
            outer.Max(one => one.Units),
            mean.Lost,
            mean.Revenue,
            inner.Min(one => one.Revenue),
            inner.Max(one => one.Revenue),
            outer.Min(one => one.Revenue),
            outer.Max(one => one.Revenue),
            mean.Margin,
            inner.Min(one => one.Margin),
            inner.Max(one => one.Margin),
            outer.Min(one => one.Margin),
            outer.Max(one => one.Margin),
            reorderPoint,
            order)
        {
            NetRevenue = mean.NetRevenue,
        };
    }
}

/// <summary>The outcome of a plan at one level of demand.</summary>
internal sealed record PlanSales(double Units, double? Lost, long? Revenue, long? Margin, long? NetRevenue = null);
