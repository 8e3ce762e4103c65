namespace Ecom.Algorithms.Inventory;

/// <summary>The (s, S) policy, which orders up to S when stock falls to s.</summary>
/// <param name="ReorderPoint">Level at which an order is placed, s.</param>
/// <param name="OrderUpTo">Level that it fills up to, S.</param>
/// <param name="Cost">The expected cost per period.</param>
public sealed record OrderLevels(int ReorderPoint, int OrderUpTo, double Cost)
{
    /// <summary>Returns the optimal levels under periodic review.</summary>
    /// <remarks>
    /// Exact. Source: Zheng and Federgruen, "Finding optimal (s, S) policies is about as simple as evaluating a single
    /// policy", Operations Research 1991.
    /// </remarks>
    /// <param name="orderCost">The fixed cost per order, greater than 0.</param>
    /// <param name="holding">The cost per unit left at the end of a period, greater than 0.</param>
    /// <param name="shortage">The cost per unit short at the end of a period, greater than 0.</param>
    /// <param name="demand">
    /// The probability of each demand per period, starting at 0 units. They must sum to 1 and have a positive mean.
    /// </param>
    public static OrderLevels Solve(double orderCost, double holding, double shortage, ReadOnlySpan<double> demand)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(orderCost);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(holding);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(shortage);
        var costs = new CostModel(orderCost, holding, shortage, demand.ToArray());
        var upTo = 0;
        while (costs.CostAt(upTo + 1) < costs.CostAt(upTo))
        {
            upTo++;
        }

        var level = upTo - 1;
        while (costs.PolicyCost(level, upTo) > costs.CostAt(level))
        {
            level--;
        }

        var best = new OrderLevels(level, upTo, costs.PolicyCost(level, upTo));
        for (var next = upTo + 1; costs.CostAt(next) <= best.Cost; next++)
        {
            if (costs.PolicyCost(level, next) >= best.Cost)
            {
                continue;
            }

            while (costs.PolicyCost(level, next) <= costs.CostAt(level + 1))
            {
                level++;
            }

            best = new OrderLevels(level, next, costs.PolicyCost(level, next));
        }

        return best;
    }

    private sealed class CostModel
    {
        private readonly double _orderCost;
        private readonly double _holding;
        private readonly double _shortage;
        private readonly double[] _demand;
        private readonly double _mean;

        // The expected number of periods per order cycle in which stock is this many units below S.
        private readonly List<double> _visits;

        public CostModel(double orderCost, double holding, double shortage, double[] demand)
        {
            (_orderCost, _holding, _shortage, _demand) = (orderCost, holding, shortage, demand);
            _mean = demand.Select((probability, units) => probability * units).Sum();
            if (!(_mean > 0) || Math.Abs(demand.Sum() - 1) > 1e-6 || demand.Any(probability => probability < 0))
            {
                throw new ArgumentException("Probabilities that sum to 1, not all of them at 0 units.", nameof(demand));
            }

            _visits = [1 / (1 - demand[0])];
        }

        /// <summary>Returns the expected cost of a period that starts at a stock level.</summary>
        public double CostAt(int level)
        {
            var left = 0.0;
            for (var units = 0; units < Math.Min(level, _demand.Length); units++)
            {
                left += _demand[units] * (level - units);
            }

            return (_holding * left) + (_shortage * (_mean - level + left));
        }

        public double PolicyCost(int reorderPoint, int orderUpTo)
        {
            var (cost, periods) = (_orderCost, 0.0);
            for (var below = 0; below < orderUpTo - reorderPoint; below++)
            {
                cost += ExpectedVisits(below) * CostAt(orderUpTo - below);
                periods += ExpectedVisits(below);
            }

            return cost / periods;
        }

        private double ExpectedVisits(int below)
        {
            while (_visits.Count <= below)
            {
                var sum = 0.0;
                for (var units = 1; units <= Math.Min(_visits.Count, _demand.Length - 1); units++)
                {
                    sum += _demand[units] * _visits[_visits.Count - units];
                }

                _visits.Add(_visits[0] * sum);
            }

            return _visits[below];
        }
    }
}
