using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Tests level shifts, gaps, closed weekdays and intervals on random demand with known rates.</summary>
public sealed class DemandChangeTests
{
    private static readonly DemandPlanner _planner = new(28, 8);

    private readonly Random _random = new(1);

    [Theory]
    [InlineData(4, 20, 14, DemandChangeKind.Rise)]
    [InlineData(10, 20, 21, DemandChangeKind.Rise)]
    [InlineData(1, 5, 40, DemandChangeKind.Rise)]
    [InlineData(15, 2, 14, DemandChangeKind.Fall)]
    [InlineData(60, 30, 10, DemandChangeKind.Fall)]
    [InlineData(10, 0, 21, DemandChangeKind.Stopped)]
    public void A_shift_is_followed_and_reported(double before, double after, int days, DemandChangeKind kind)
    {
        var plans = PlanMany(() => Draw((before, 150), (after, days)));

        Assert.Equal(28 * after, plans.Average(plan => plan.Outlook.Sum(0, 28)), 1 + (2.8 * after));
        Assert.All(plans, plan => Assert.Equal(kind, Assert.Single(plan.Changes).Kind));
        Assert.Equal(days, plans.Average(plan => plan.Changes[0].Days), 1.5);
    }

    [Theory]
    [InlineData(0.1, 1)]
    [InlineData(0.5, 24)]
    [InlineData(2, 1)]
    [InlineData(30, 6)]
    public void Chance_is_no_change_whatever_the_order_size(double orders, int size)
    {
        var plans = PlanMany(() => ToHistory([.. Draw((orders, 200)).Units.Select(count => count * size)]));

        Assert.Empty(plans.SelectMany(plan => plan.Changes));
    }

    [Theory]
    [InlineData(40, 7, DemandChangeKind.Rise)]
    [InlineData(0, 5, DemandChangeKind.Stopped)]
    public void A_short_change_is_reported_but_not_followed(double after, int days, DemandChangeKind kind)
    {
        var plan = _planner.Plan(Draw((10, 150), (after, days)), null);

        Assert.Equal((kind, false), (Assert.Single(plan.Changes).Kind, plan.Changes[0].IsFollowed));
        Assert.InRange(plan.Outlook.Sum(0, 28), 230, 400);
    }

    [Fact]
    public void A_past_peak_inflates_neither_the_level_nor_the_safety_stock()
    {
        var plans = PlanMany(() => Draw((1, 200), (20, 28), (1, 7)));

        Assert.InRange(plans.Average(plan => plan.Outlook.Sum(0, 28)), 20, 50);
        Assert.InRange(
            plans.Average(plan => StockTargets.Compute(plan.Outlook, new() { LeadTime = 7 }).SafetyStock), 1, 20);
    }

    [Theory]
    [InlineData(10, 41, 4)]
    [InlineData(10, 6, 1)]
    [InlineData(2, 30, 20)]
    public void An_implausible_run_of_zeros_is_a_stockout(double rate, int days, int since)
    {
        var plans = PlanMany(() => Draw((rate, 100), (0, days), (rate, since)));

        Assert.Equal(28 * rate, plans.Average(plan => plan.Outlook.Sum(0, 28)), 2 * rate);
        Assert.All(plans, plan => Assert.Equal(DemandChangeKind.StockOut, Assert.Single(plan.Changes).Kind));
    }

    [Fact]
    public void An_off_season_is_no_stockout()
    {
        double[] season = [.. Enumerable.Range(0, 170).Select(day => day is >= 100 and < 160 ? 0.01 : 1)];

        Assert.Empty(_planner.Plan(Draw((5, 100), (0, 60), (5, 10)).Without(season), null).Changes);
    }

    [Fact]
    public void A_closure_until_today_does_not_lower_even_a_slow_seller()
    {
        var product = ToHistory([.. Enumerable.Range(0, 161).Select(day => day < 140 && day % 4 == 0 ? 1.0 : 0)]);
        product.Shop.AsSpan(140).Clear();

        var plan = _planner.Plan(product, null);

        Assert.Equal(new DemandChange(DemandChangeKind.Closure, null, 21), Assert.Single(plan.Changes));
        Assert.Equal(7, plan.Outlook.Sum(0, 28), 0.2);
    }

    [Theory]
    [InlineData(5, 140)]
    [InlineData(5, 45)]
    [InlineData(1, 500)]
    public void Weekdays_without_sales_get_nothing_all_year(int openDays, int days)
    {
        var product = ToHistory([.. Enumerable.Range(0, days).Select(day => day % 7 < openDays ? 10.0 : 0)]);

        var plan = _planner.Plan(product, null, [.. Enumerable.Repeat(1.0, 400)], "mean");

        Assert.All(plan.Outlook.Units, (units, day) => Assert.Equal((days + day) % 7 < openDays, units > 0));
        Assert.Equal(40 * openDays, plan.Outlook.Sum(0, 28), 6.0);
        Assert.Empty(plan.Changes);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.04)]
    [Trait("Category", "Slow")]
    public void Intervals_hold_for_short_and_long_totals_in_steady_and_changing_shops(double dailyChange)
    {
        double[][] all = [.. Enumerable.Range(0, 300).Select(_ => Wander(dailyChange))];
        var known = Array.ConvertAll(all, units => ToHistory(units[..^90]));
        var volatility = DemandVolatility.Learn(known, _ => DemandPlanner.Mean);
        var outlooks = Array.ConvertAll(known, product =>
            _planner.Plan(product, null, [.. Enumerable.Repeat(1.0, 90)], volatility: volatility).Outlook);

        Assert.All([8, 28, 90], days =>
        {
            var totals = outlooks.Zip(
                all, (one, units) => (Range: one.GetTotal(0, days), Sold: units[^90..][..days].Sum()));
            Assert.InRange(totals.Count(one => one.Sold >= one.Range.Low80 && one.Sold <= one.Range.High80), 222, 270);
            Assert.InRange(totals.Count(one => one.Sold >= one.Range.Low95 && one.Sold <= one.Range.High95), 273, 298);
        });
    }

    private static DemandPlan[] PlanMany(Func<DemandHistory> draw) =>
        [.. Enumerable.Range(0, 30).Select(_ => _planner.Plan(draw(), null))];

    private static DemandHistory ToHistory(double[] units) => new(units, units, [.. units.Select(_ => 100_000.0)]);

    private DemandHistory Draw(params (double Rate, int Days)[] periods) =>
        ToHistory([.. periods.SelectMany(period => Enumerable.Repeat(period.Rate, period.Days)).Select(Poisson)]);

    private double[] Wander(double dailyChange)
    {
        var rate = 1 + (9 * _random.NextDouble());
        double Next() => rate *= _random.Next(2) == 0 ? 1 + dailyChange : 1 - dailyChange;
        return [.. Enumerable.Range(0, 390).Select(_ => Poisson(Next()))];
    }

    private double Poisson(double mean)
    {
        var count = 0;
        for (var product = _random.NextDouble(); product > Math.Exp(-mean); product *= _random.NextDouble())
        {
            count++;
        }

        return count;
    }
}
