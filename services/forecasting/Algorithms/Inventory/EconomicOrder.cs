namespace Ecom.Forecasting.Algorithms.Inventory;

/// <summary>The economic order quantity, for orders with a fixed cost.</summary>
public static class EconomicOrder
{
    /// <summary>The quantity of least cost under steady demand.</summary>
    /// <remarks>Source: Harris, "How many parts to make at once", 1913.</remarks>
    /// <param name="orderCost">The fixed cost per order, at least 0.</param>
    /// <param name="holding">The holding cost per unit and unit of time, greater than 0.</param>
    /// <param name="demand">The demand per unit of time, at least 0.</param>
    public static double Solve(double orderCost, double holding, double demand)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(orderCost);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(holding);
        ArgumentOutOfRangeException.ThrowIfNegative(demand);
        return Math.Sqrt(2 * orderCost * demand / holding);
    }
}
