namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>The economic order quantity, for orders with a fixed cost.</summary>
/// <param name="Quantity">Units of an order.</param>
/// <param name="ShortShare">The share of demand that is backordered; 0 if backorders are not allowed.</param>
/// <param name="Cost">The ordering, holding and shortage cost per unit of time.</param>
public sealed record EconomicOrder(double Quantity, double ShortShare, double Cost)
{
    /// <summary>The quantity of least cost under steady demand.</summary>
    /// <remarks>
    /// Source: Harris, "How many parts to make at once", 1913; with late deliveries Snyder and Shen, "Fundamentals of
    /// supply chain theory", 3.5.
    /// </remarks>
    /// <param name="orderCost">The fixed cost per order, at least 0.</param>
    /// <param name="holding">The holding cost per unit and unit of time, greater than 0.</param>
    /// <param name="demand">The demand per unit of time, at least 0.</param>
    /// <param name="shortage">
    /// The backorder cost per unit and unit of time. By default, backorders are not allowed.
    /// </param>
    public static EconomicOrder Solve(
        double orderCost, double holding, double demand, double shortage = double.PositiveInfinity)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(orderCost);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(holding);
        ArgumentOutOfRangeException.ThrowIfNegative(demand);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(shortage);
        var late = double.IsPositiveInfinity(shortage) ? 0 : holding / (holding + shortage);
        var quantity = Math.Sqrt(2 * orderCost * demand / (holding * (1 - late)));
        return new EconomicOrder(quantity, late, quantity * holding * (1 - late));
    }
}
