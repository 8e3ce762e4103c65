using Ecom.Forecasting.Algorithms.Inventory;
using MathNet.Numerics.Distributions;

namespace Ecom.UnitTests.Algorithms.Inventory;

/// <summary>Unless stated otherwise, exactly 10 sell a day, and an order takes 7 days and covers 15.</summary>
public sealed class StockProjectionTests
{
    [Theory]
    [InlineData(81, 7, 0)]
    [InlineData(80, 7, 140)]
    [InlineData(20, 7, 150)]
    [InlineData(275, 27, 145)]
    [InlineData(0, 90, 150)]
    [InlineData(0, 0, 150)]
    public void An_order_covers_the_days_after_its_arrival(int stock, int leadTime, int quantity) =>
        Assert.Equal(quantity, (Create(leadTime) with { Stock = stock }).GetOrder().Quantity);

    [Theory]
    [InlineData(90, 150, 880, -5)]
    [InlineData(12, 50, 100, -5)]
    [InlineData(7, 0, 50, 50)]
    public void An_order_bridges_the_gap_to_a_delivery(int day, int quantity, int lost, int orderBy)
    {
        var product = Create() with { Stock = 20, Deliveries = [new(day, 500)] };
        var path = product.Project(day + 1);

        Assert.Equal(quantity, product.GetOrder().Quantity);
        Assert.Equal((2, lost, 490), (path.RunsOutDay, path.Lost.Sum(), path.Stock[day]));
        Assert.Equal(orderBy, product.Project(365).LastOrderDay);
        Assert.Equal(50, product.Plan(365).Lost.Sum());
    }

    [Fact]
    public void Back_orders_are_ordered_once_even_without_further_demand()
    {
        var ended = Create(demand: _ => 0) with { BackOrders = 9 };

        Assert.Equal(159, (Create() with { BackOrders = 9 }).GetOrder().Quantity);
        Assert.Equal(9, Assert.Single(ended.Plan(365).Orders).Quantity);
    }

    [Fact]
    public void Nothing_is_ordered_for_a_season_that_ends_before_the_arrival()
    {
        Assert.Empty(Create(90, day => day < 80 ? 20 : 0.001f, uncertainty: 1).Plan(200).Orders);
        Assert.InRange(Create(90, day => day < 92 ? 20 : 0, uncertainty: 1).GetOrder().Quantity, 40, 65);
    }

    [Fact]
    public void A_dormant_product_is_ordered_ahead_of_its_season()
    {
        var product = Create(90, day => day is >= 200 and < 230 ? 20 : 0);
        var plan = product.Plan(365);

        Assert.Equal((96, 300), (plan.Orders[0].Day, plan.Orders[0].Quantity));
        Assert.Equal((0, 0), (plan.Lost.Sum(), plan.Stock[^1]));
        Assert.Equal(110, product.Project(365).LastOrderDay);
    }

    [Fact]
    public void A_sold_out_slow_seller_is_short_before_its_peak()
    {
        var path = Create(7, day => day < 300 ? 0.015f : 0.04f).Project(365);

        Assert.Equal((0, -7), (path.RunsOutDay, path.LastOrderDay));
        Assert.InRange(Create(7, day => day < 300 ? 0.001f : 0.1f).Project(365).RunsOutDay ?? 0, 272, 300);
    }

    [Fact]
    public void A_slow_seller_waits_for_a_delivery_that_is_a_few_days_later() => Assert.Equal(
        0, (Create(7, _ => 0.1f, uncertainty: 1) with { Deliveries = [new(10, 6)] }).GetOrder().Quantity);

    [Fact]
    public void Accepting_an_order_leaves_nothing_due()
    {
        var random = new Random(1);
        for (var round = 0; round < 2_000; round++)
        {
            var (rate, first, days) = (MathF.Pow(10, random.Next(-2, 3)), random.Next(-50, 100), random.Next(300));
            var product = Create(random.Next(100), day => day >= first && day < first + days ? rate : 0, round % 2) with
            {
                Stock = Math.Round(random.Next(3) * random.Next(40) * rate),
                BackOrders = round % 5 == 0 ? 9 : 0,
                Deliveries = [new(random.Next(120), Math.Ceiling(random.Next(60) * rate))],
                FixedQuantity = round % 7 == 0 ? 12 : null,
                SaleDays = round % 3 == 0 ? random.Next(150) : null,
                Returns = round % 4 == 1 ? HalfAfterTenDays(due: rate / 2) : ReturnOutlook.None,
                Calendar = round % 11 < 3 ? new(default, [DayOfWeek.Friday], [(first, 110)]) : OrderCalendar.Always,
            };

            Assert.Equal((round, 0), (round, product.WithOrder(product.GetOrder().Quantity).GetOrder().Quantity));
        }
    }

    [Fact]
    public void Only_what_is_sold_comes_back()
    {
        var path = (Create() with { Stock = 20, Returns = HalfAfterTenDays(due: 0) }).Project(365);

        Assert.Equal([0, 5, 5, 0], path.Returned[9..13]);
        Assert.Equal(3_650 - 40, path.Lost.Sum(), 0.001);
    }

    [Theory]
    [InlineData(11, 110)]
    [InlineData(15, 130)]
    public void Returns_after_the_last_sale_do_not_lower_an_order(int saleDays, int need)
    {
        var order = (Create(0) with { SaleDays = saleDays, Returns = HalfAfterTenDays(due: 0) }).GetOrder();

        Assert.Equal(need, order.Quantity - order.Levels.SafetyStock, 0.001);
    }

    [Theory]
    [InlineData(7)]
    [InlineData(60)]
    public void The_reorder_point_keeps_the_service_level_although_returns_are_random(int leadTime)
    {
        var product = Create(leadTime) with { Stock = 1_000, Returns = HalfAfterTenDays(due: 5) };
        var point = (product with { Outlook = product.Outlook with { Dispersion = 1 } }).GetOrder().Levels.ReorderPoint;
        var random = new Random(1);

        var lasted = Enumerable.Range(0, 4_000).Count(_ => Enumerable.Range(-10, leadTime + 11).Sum(day =>
        {
            var sold = day < 0 ? 10 : Poisson.Sample(random, 10);
            return (day < 0 ? 0 : sold) - (day + 10 < leadTime ? Binomial.Sample(random, 0.5, sold) : 0);
        }) <= point);

        Assert.InRange(lasted / 4_000.0, 0.945, 0.98);
    }

    [Fact]
    public void A_holiday_moves_an_order_forward_and_makes_it_cover_the_gap()
    {
        var open = Create() with { Stock = 400 };
        var closed = open with { Calendar = new(default, [], [(20, 40), (30, 49)]) };

        var plan = closed.Plan(365);

        Assert.Equal((33, 12), (open.Project(365).LastOrderDay, closed.Project(365).LastOrderDay));
        Assert.Equal((12, 19, 240), (plan.Orders[0].Day, plan.Orders[0].ArrivalDay, plan.Orders[0].Quantity));
        Assert.Equal((50, 57, 0), (closed.GetArrival(13), closed.GetArrival(25), plan.Lost.Sum()));
    }

    [Fact]
    public void Weekly_orders_fall_on_the_order_day_and_need_more_safety_stock()
    {
        var daily = Create(uncertainty: 1) with { Stock = 400 };
        var weekly = daily with { Calendar = new(DayOfWeek.Saturday, [DayOfWeek.Monday], []) };

        var plan = weekly.Plan(365);

        Assert.Equal([2], plan.Orders.Select(order => order.Day % 7).Distinct());
        Assert.Equal((0, 30), (plan.Lost.Sum(), weekly.Project(365).LastOrderDay));
        Assert.InRange(plan.Orders[0].Levels.SafetyStock / daily.GetOrder().Levels.SafetyStock, 1.2, 1.8);
    }

    [Fact]
    public void A_sold_out_variant_that_sold_lately_is_replaced_by_one_unit()
    {
        var size = Create(demand: _ => 0.001f) with { IsSellingVariant = true };
        StockProjection[] others =
        [
            size with { IsSellingVariant = false }, size with { Stock = 1 }, size.WithOrder(1),
            size with { PackSize = 6 }, size with { CanOrder = false }, size with { SaleDays = 20 },
            Create(demand: day => day < 7 ? 0.1f : 0) with { IsSellingVariant = true },
        ];

        Assert.Equal((1, 1), (size.GetOrder().Quantity, size.Plan(365).Orders.Sum(order => order.Quantity)));
        Assert.All(others, other => Assert.Equal(0, other.GetOrder().Quantity));
        Assert.Equal(150, (Create() with { IsSellingVariant = true }).GetOrder().Quantity);
    }

    private static ReturnOutlook HalfAfterTenDays(double due) =>
        new([.. new double[10], 0.5], [.. Enumerable.Repeat(due, 10)], 0);

    [Theory]
    [InlineData(10, true, 220)]
    [InlineData(10, false, 0)]
    [InlineData(0.001, true, 0)]
    public void Demand_waits_for_a_delivery_that_is_possible(float daily, bool canOrder, int quantity)
    {
        var product = Create(demand: _ => daily) with { AllowsBackOrders = true, CanOrder = canOrder };

        Assert.Equal(quantity, product.GetOrder().Quantity);
        Assert.Equal(canOrder, product.Project(30).UnavoidableLoss == 0);
    }

    private static StockProjection Create(int leadTime = 7, Func<int, float>? demand = null, double uncertainty = 0) =>
        new(
            new([.. Enumerable.Range(0, 600).Select(demand ?? (_ => 10))], uncertainty, uncertainty / 25, 0),
            new StockPolicyOptions { LeadTime = leadTime, CoverPeriods = 14 });
}
