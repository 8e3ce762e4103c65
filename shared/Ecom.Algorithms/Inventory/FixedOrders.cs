using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Inventory;

/// <summary>The (r, Q) policy, which orders a fixed quantity when stock falls to the reorder point.</summary>
/// <param name="ReorderPoint">Level at which an order is placed, r; it may be below 0 where shortages cost
/// little.</param>
/// <param name="Quantity">Units of an order, Q.</param>
/// <param name="Cost">The expected ordering, holding and shortage cost per unit of time.</param>
public sealed record FixedOrders(double ReorderPoint, double Quantity, double Cost)
{
    private const int Steps = 200;

    /// <summary>Level and quantity of least cost.</summary>
    /// <remarks>
    /// Exact for normal demand with backorders. Source: Zheng, "On properties of stochastic inventory systems",
    /// Management Science 1992: at the optimal quantity, the policy's cost equals the cost rate at the reorder point.
    /// </remarks>
    public static FixedOrders Solve(OrderedDemand demand)
    {
        ArgumentNullException.ThrowIfNull(demand);
        var low = EconomicOrder.Solve(demand.OrderCost, demand.Holding, demand.Rate, demand.Shortage).Quantity;
        if (low == 0)
        {
            throw new ArgumentException("Without demand or a cost of ordering there is no quantity.", nameof(demand));
        }

        // The optimum exceeds the economic order quantity. Start from an upper bound that adds the deviation.
        var high = 2 * (low + demand.Deviation);
        while (IsShort(high))
        {
            high *= 2;
        }

        for (var step = 0; step < Steps && high - low > 1e-12 * high; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = IsShort(middle) ? (middle, high) : (low, middle);
        }

        return SolveForQuantity(high, demand);

        bool IsShort(double quantity)
        {
            var orders = SolveForQuantity(quantity, demand);
            return demand.CostAt(orders.ReorderPoint) < orders.Cost;
        }
    }

    /// <summary>The best level for a quantity that is given, such as a pallet.</summary>
    public static FixedOrders SolveForQuantity(double quantity, OrderedDemand demand)
    {
        ArgumentNullException.ThrowIfNull(demand);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(quantity);

        // At the optimum, the cost rate at r equals that at r + Q.
        var high = Newsvendor.Solve(demand.Holding, demand.Shortage, demand.Mean, demand.Deviation).Quantity;
        var low = high - quantity;
        for (var step = 0; step < Steps && high - low > 1e-12 * quantity; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = demand.CostAt(middle) < demand.CostAt(middle + quantity) ? (low, middle) : (middle, high);
        }

        return new FixedOrders(low, quantity, demand.PolicyCost(low, quantity));
    }
}

/// <summary>Stationary random demand and its inventory costs.</summary>
/// <param name="OrderCost">The fixed cost per order, greater than 0.</param>
/// <param name="Holding">The holding cost per unit and unit of time, greater than 0.</param>
/// <param name="Shortage">The backorder cost per unit and unit of time, greater than 0.</param>
/// <param name="Rate">The demand per unit of time.</param>
/// <param name="Mean">Expected demand of a lead time.</param>
/// <param name="Deviation">Its standard deviation, greater than 0.</param>
public sealed record OrderedDemand(
    double OrderCost, double Holding, double Shortage, double Rate, double Mean, double Deviation)
{
    /// <summary>Returns the cost of an (r, Q) policy per unit of time.</summary>
    public double PolicyCost(double reorderPoint, double quantity)
    {
        var (from, to) = (reorderPoint - Mean, reorderPoint + quantity - Mean);
        var held = Holding * ((to * to) - (from * from)) / 2;
        var late = (Holding + Shortage) * (LossBeyond(from) - LossBeyond(to));
        return ((OrderCost * Rate) + held + late) / quantity;
    }

    internal double CostAt(double level) => Newsvendor.ExpectedCost(level, Holding, Shortage, Mean, Deviation);

    // The expected shortage, summed over all levels above one: the second-order loss of the normal distribution.
    private double LossBeyond(double distance)
    {
        var z = distance / Deviation;
        return Deviation * Deviation / 2
            * ((((z * z) + 1) * (1 - NormalDistribution.Cumulative(z))) - (z * NormalDistribution.Density(z)));
    }
}
