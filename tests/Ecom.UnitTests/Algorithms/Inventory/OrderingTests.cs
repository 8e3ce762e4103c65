using Ecom.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Inventory;

/// <summary>Worked examples of Snyder and Shen, "Fundamentals of supply chain theory", as published.</summary>
public sealed class OrderingTests
{
    // 1,300 candy bars a year, 8 per order, 0.225 to hold one, and a lead time of one month.
    private static readonly OrderedDemand _bars = new(8, 0.225, 7.5, 1_300, 1_300 / 12.0, 150 / Math.Sqrt(12));

    [Fact]
    public void The_economic_order_is_that_of_the_textbook()
    {
        var plain = EconomicOrder.Solve(8, 0.225, 1_300);
        Assert.Equal((304.0467800264368, 68.41052550594829), (plain.Quantity, plain.Cost));
        Assert.Equal(0, plain.ShortShare);

        var late = EconomicOrder.Solve(8, 0.225, 1_300, shortage: 5);
        Assert.Equal(310.81255515896464, late.Quantity, 1e-9);
        Assert.Equal(0.0430622009569378, late.ShortShare, 1e-12);
        Assert.Equal(66.92136355097325, late.Cost, 1e-9);
        Assert.Throws<ArgumentOutOfRangeException>(() => EconomicOrder.Solve(8, 0, 1_300));
    }

    [Fact]
    public void The_fixed_quantity_policy_matches_the_textbook()
    {
        Assert.Equal(78.07116250928294, _bars.PolicyCost(126.8, 328.5), 1e-6);
        Assert.Equal(129.4272799, FixedOrders.SolveForQuantity(300, _bars).ReorderPoint, 1e-5);

        var best = FixedOrders.Solve(_bars);
        Assert.Equal(126.8, best.ReorderPoint, 0.15);
        Assert.Equal(328.5, best.Quantity, 0.15);
        foreach (var (quantity, level) in new[] { (0.1, 0.0), (-0.1, 0.0), (0.0, 0.1), (0.0, -0.1) })
        {
            Assert.True(_bars.PolicyCost(best.ReorderPoint + level, best.Quantity + quantity) > best.Cost);
        }

        Assert.Throws<ArgumentException>(() => FixedOrders.Solve(_bars with { Rate = 0 }));
    }

    [Fact]
    public void The_min_max_policy_matches_the_textbook()
    {
        var best = OrderLevels.Solve(5, 1, 4, Poisson(6));

        Assert.Equal((4, 10), (best.ReorderPoint, best.OrderUpTo));
        Assert.Equal(8.034111561471642, best.Cost, 1e-9);
        Assert.Throws<ArgumentException>(() => OrderLevels.Solve(5, 1, 4, [1.0]));
    }

    [Theory]
    [InlineData(0.3, 20)]
    [InlineData(2, 60)]
    [InlineData(9, 3)]
    public void No_other_min_max_levels_cost_less(double mean, double orderCost)
    {
        var demand = Poisson(mean);
        var best = OrderLevels.Solve(orderCost, 1, 9, demand);

        // Simulates each pair of levels with the same demand.
        var random = new Random(5);
        var units = Enumerable.Range(0, 200_000).Select(_ => Draw(demand, random.NextDouble())).ToArray();
        Assert.Equal(best.Cost, ComputeCost(best.ReorderPoint, best.OrderUpTo), best.Cost * 0.02);
        foreach (var (low, high) in new[] { (-1, 0), (1, 0), (0, -2), (0, 2) })
        {
            Assert.True(ComputeCost(best.ReorderPoint + low, best.OrderUpTo + high) > best.Cost * 0.985);
        }

        double ComputeCost(int reorderPoint, int upTo)
        {
            var (stock, cost) = (upTo, 0.0);
            foreach (var one in units)
            {
                if (stock <= reorderPoint)
                {
                    (stock, cost) = (upTo, cost + orderCost);
                }

                stock -= one;
                cost += stock > 0 ? stock : -9.0 * stock;
            }

            return cost / units.Length;
        }
    }

    private static int Draw(double[] demand, double share)
    {
        var units = 0;
        while (units < demand.Length - 1 && share >= demand[units])
        {
            share -= demand[units++];
        }

        return units;
    }

    private static double[] Poisson(double mean)
    {
        var probabilities = new double[80];
        probabilities[0] = Math.Exp(-mean);
        for (var units = 1; units < probabilities.Length; units++)
        {
            probabilities[units] = probabilities[units - 1] * mean / units;
        }

        return probabilities;
    }
}
