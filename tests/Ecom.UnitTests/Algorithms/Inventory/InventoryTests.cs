using CsCheck;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Lab.Evaluate.Forecast;
using Ecom.Lab.Evaluate.Replay;
using MathNet.Numerics.Distributions;

namespace Ecom.UnitTests.Algorithms.Inventory;

public sealed class InventoryTests
{
    [Fact]
    public void The_newsvendor_equals_the_published_example()
    {
        var result = Newsvendor.Solve(holding: 2, shortage: 18, mean: 120, deviation: 10);

        Assert.Equal(0.9, result.CriticalRatio, 12);
        Assert.Equal(132.8155, result.Quantity, 4);
        Assert.Equal(35.0997, result.ExpectedCost, 4);
        Assert.Equal(result.ExpectedCost, Newsvendor.ExpectedCost(result.Quantity, 2, 18, 120, 10), 9);
    }

    [Fact]
    public void The_newsvendor_equals_another_published_example()
    {
        var newsvendor = Newsvendor.Solve(holding: 0.18, shortage: 0.70, mean: 50, deviation: 8);

        Assert.Equal(56.603956, newsvendor.Quantity, 6);
        Assert.Equal(1.997605, newsvendor.ExpectedCost, 6);
    }

    [Fact]
    public void No_other_quantity_costs_less() =>
        Gen.Select(Gen.Double[0.1, 20], Gen.Double[0.1, 20], Gen.Double[0, 30], Gen.Double[-50, 50]).Sample(example =>
        {
            var (holding, shortage, deviation, off) = example;
            var result = Newsvendor.Solve(holding, shortage, 100, deviation);

            var other = Newsvendor.ExpectedCost(result.Quantity + off, holding, shortage, 100, deviation);

            Assert.True(other >= result.ExpectedCost - 1e-9);
        });

    [Fact]
    public void Levels_are_the_hand_computed_ones()
    {
        // A lead time of 3 days with daily review: 4 days of 10, z(0.95) · 4 = 6.5794, and 7 more days of cover.
        var options = new StockPolicyOptions { LeadTime = 3, ReviewPeriod = 1, CoverPeriods = 7, ServiceLevel = 0.95 };

        var policy = StockTargets.Compute(Flat(10, dispersion: 0.4), options);

        Assert.Equal(6.579414507805889, policy.SafetyStock, 9);
        Assert.Equal(46.579414507805889, policy.ReorderPoint, 9);
        Assert.Equal(116.579414507805889, policy.OrderUpTo, 9);
        Assert.Equal(0, policy.Quantity(47));
        Assert.Equal(71, policy.Quantity(46));
        Assert.Equal(127, policy.Quantity(-10));
    }

    [Fact]
    public void A_lead_time_that_varies_needs_the_published_safety_stock()
    {
        // Demand of 2,500 ± 500 a day, a lead time of 7 ± 7 days, and a service level of 90%.
        var options = new StockPolicyOptions { LeadTime = 6, LeadTimeDeviation = 7, ServiceLevel = 0.9 };

        var policy = StockTargets.Compute(Flat(2500, dispersion: 100), options);

        // The book has no undershoot, which is 99 units here.
        Assert.Equal(22_491 + 99, policy.SafetyStock, 1.0);
        Assert.Equal(17_500 + policy.SafetyStock, policy.ReorderPoint, 9);
    }

    [Fact]
    public void A_one_time_order_lasts_until_the_end_of_sale()
    {
        var options = new StockPolicyOptions { LeadTime = 2, LeadTimeDeviation = 1, LastPeriod = 5 };

        Assert.Equal(new StockPolicy(0, 20, 20), StockTargets.Compute(Flat(4, dispersion: 0), options));
    }

    [Fact]
    public void A_perfect_forecast_needs_no_safety_stock_and_no_demand_no_order()
    {
        var options = new StockPolicyOptions { LeadTime = 2 };

        Assert.Equal(new StockPolicy(0, 12, 12), StockTargets.Compute(Flat(4, dispersion: 0), options));
        Assert.Equal(0, StockTargets.Compute(Flat(0, dispersion: 20), options).Quantity(0));
    }

    [Fact]
    public void A_higher_service_level_or_longer_lead_time_never_lowers_the_levels() =>
        Gen.Select(Gen.Double[0.5, 0.98], Gen.Int[0, 5], Gen.Int[0, 20]).Sample((level, lead, halves) =>
        {
            var outlook = Flat(3, halves / 2.0);
            var options = new StockPolicyOptions { LeadTime = lead, ServiceLevel = level };
            var policy = StockTargets.Compute(outlook, options);

            var safer = StockTargets.Compute(outlook, options with { ServiceLevel = level + 0.01 });
            var slower = StockTargets.Compute(outlook, options with { LeadTime = lead + 1 });

            Assert.True(safer.ReorderPoint >= policy.ReorderPoint);
            Assert.True(slower.ReorderPoint > policy.ReorderPoint);
            Assert.True(policy.SafetyStock >= 0);
        });

    [Theory]
    [InlineData(1, 3)]
    [InlineData(25, 0.1)]
    public void The_service_level_is_met_with_single_units_and_with_large_orders(int maxUnits, double dailyOrders)
    {
        var random = new Random(11);
        var options = new StockPolicyOptions { LeadTime = 7, CoverPeriods = 14, ServiceLevel = 0.9 };
        var policy = StockTargets.Compute(
            Flat(dailyOrders * (maxUnits + 1) / 2, dispersion: ((2 * maxUnits) + 1) / 3.0), options);
        var ledger = new StockLedger(options.LeadTime, Math.Ceiling(policy.OrderUpTo));

        for (var day = 0; day < 30_000; day++)
        {
            var orders = Enumerable.Range(0, Poisson.Sample(random, dailyOrders));
            ledger.SimulateDay(day, orders.Sum(_ => random.Next(1, maxUnits + 1)));
            ledger.Order(day, policy.Quantity(ledger.Position));
        }

        Assert.InRange((double)ledger.Lasted / ledger.Deliveries, 0.9, 0.99);
    }

    private static DemandOutlook Flat(double units, double dispersion) =>
        new([.. Enumerable.Repeat((float)units, 28)], dispersion, 0, 0);
}
