namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>How a product is replenished.</summary>
public sealed record StockPolicyOptions
{
    /// <summary>Periods from an order to its arrival, at least 0.</summary>
    public required int LeadTime { get; init; }

    /// <summary>
    /// The standard deviation of the lead time, at least 0. Default 0. It is ignored for products that are ordered only
    /// once.
    /// </summary>
    public double LeadTimeDeviation { get; init; }

    /// <summary>The periods between stock reviews, at least 1. Default 1.</summary>
    public int ReviewPeriod { get; init; } = 1;

    /// <summary>Periods of demand that an order covers beyond the reorder point, at least 0. Default 0: base
    /// stock.</summary>
    public int CoverPeriods { get; init; }

    /// <summary>Probability in (0, 1) that the stock lasts until the next delivery (cycle service). Default
    /// 0.95.</summary>
    public double ServiceLevel { get; init; } = 0.95;

    /// <summary>
    /// The periods of demand that the safety stock may not exceed, or null to reach the service level at any cost. A
    /// longer lead time raises the limit, and a product that is ordered only once has none.
    /// </summary>
    public int? MaxSafetyPeriods { get; init; }

    /// <summary>
    /// For a product that is ordered only once, the periods until the end of sale, at least 1; otherwise null.
    /// </summary>
    public int? LastPeriod { get; init; }

    /// <summary>Periods that the stock must last: lead time and review period, or until the end of sale.</summary>
    public int ProtectionPeriods => LastPeriod ?? LeadTime + ReviewPeriod;
}

/// <summary>A reorder point and an order-up-to level.</summary>
/// <param name="SafetyStock">The units held to cover forecast error, at least 0.</param>
/// <param name="ReorderPoint">
/// The inventory position (on hand plus on order) at or below which to order: the expected demand over the lead time
/// and review period, plus safety stock.
/// </param>
/// <param name="OrderUpTo">The target inventory position after an order.</param>
public sealed record StockPolicy(double SafetyStock, double ReorderPoint, double OrderUpTo)
{
    /// <summary>Whether the safety stock is at its limit, and so lower than the service level needs.</summary>
    public bool IsLimited { get; init; }

    /// <summary>
    /// Returns the units to order now: 0 above the reorder point, otherwise the gap to the order-up-to level.
    /// </summary>
    /// <param name="position">Stock on hand and on order, less back-orders.</param>
    /// <returns>Whole units, rounded up.</returns>
    public int Quantity(double position) => position > ReorderPoint
        ? 0
        : (int)Math.Min(int.MaxValue, Math.Ceiling(Math.Max(0, OrderUpTo - position) - 1e-9));
}
