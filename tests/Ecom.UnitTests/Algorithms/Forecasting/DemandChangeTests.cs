using Ecom.Algorithms.Demand;
using Ecom.Algorithms.Seasons;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Tests level shifts, gaps, closed weekdays and intervals on random demand with known rates.</summary>
public sealed class DemandChangeTests
{
    private static readonly DemandPlanner _planner = new(28, 8);

    private static readonly DateOnly _first = new(2026, 1, 1);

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

        // The forecast goes further than the mean of four weeks, and keeps a little for a shift that passes.
        var way = (plans.Average(plan => plan.Outlook.Sum(0, 28) / 28) - before) / (after - before);
        Assert.InRange(way, Math.Min(0.65, (days / 28.0) + 0.08), 1);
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
        var plan = Plan(Draw((10, 150), (after, days)));

        Assert.Equal((kind, false), (Assert.Single(plan.Changes).Kind, plan.Changes[0].IsFollowed));
        Assert.InRange(plan.Outlook.Sum(0, 28), 200, 600);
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
    public void A_pause_that_comes_every_year_is_no_stockout() => Assert.DoesNotContain(
        Plan(Draw((5, 100), (0, 60), (5, 305), (0, 60), (5, 20))).Changes,
        change => change.Kind == DemandChangeKind.StockOut);

    [Fact]
    public void A_closure_until_today_does_not_lower_even_a_slow_seller()
    {
        var product = ToHistory([.. Enumerable.Range(0, 161).Select(day => day < 140 && day % 4 == 0 ? 1.0 : 0)]);
        product.Shop.AsSpan(140).Clear();

        var plan = Plan(product);

        Assert.Equal(new DemandChange(DemandChangeKind.Closure, _first.AddDays(140), 21), Assert.Single(plan.Changes));
        Assert.Equal(Plan(ToHistory(product.Units[..140])).Outlook.Sum(0, 28), plan.Outlook.Sum(0, 28), 0.2);
    }

    [Theory]
    [InlineData(5, 140)]
    [InlineData(5, 45)]
    [InlineData(1, 500)]
    public void Weekdays_without_sales_get_nothing_all_year(int openDays, int days)
    {
        var product = ToHistory([.. Enumerable.Range(0, days).Select(day => day % 7 < openDays ? 10.0 : 0)]);

        var plan = Plan(product);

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
        var volatility = DemandVolatility.Learn(known, new RecentRateMethod());
        var outlooks = Array.ConvertAll(known, product => Plan(product, volatility).Outlook);

        Assert.All([8, 28, 90], days =>
        {
            var totals = outlooks.Zip(
                all, (one, units) => (Range: one.GetTotal(0, days), Sold: units[^90..][..days].Sum()));
            Assert.InRange(totals.Count(one => one.Sold >= one.Range.Low80 && one.Sold <= one.Range.High80), 222, 280);
            Assert.InRange(totals.Count(one => one.Sold >= one.Range.Low95 && one.Sold <= one.Range.High95), 273, 298);
        });
    }

    private static (DemandOutlook Outlook, IReadOnlyList<DemandChange> Changes)[] PlanMany(Func<DemandHistory> draw) =>
        [.. Enumerable.Range(0, 30).Select(_ => Plan(draw()))];

    // The shop's past says nothing, so each cause has its usual trust.
    private static (DemandOutlook Outlook, IReadOnlyList<DemandChange> Changes) Plan(
        DemandHistory product, DemandVolatility? volatility = null)
    {
        Tally[] days = [.. product.Units.Select(units => new Tally(units, 1))];
        var daily = new DailyDemand(_first, days, product.Shop, product.Orders.Sum());
        var estimate = ShopDemandModel.None.Estimate(daily, daily, []);
        var rates = estimate.GetRates(400, Trust.ForProducts);
        OfferDay[] offers = [.. days.Select((_, day) => new OfferDay(_first.AddDays(day), 0, 0, false))];
        var expected = new ExpectedDemand(rates, [.. rates.Select(_ => 1.0)]) { Doubt = estimate.GetDoubt(rates[0]) };
        var usual = new AdjustedDemand(product with { Offers = offers }, daily, _ => 1).History;
        return (_planner.Plan(usual, expected, null, null, volatility).Outlook, estimate.GetChanges(daily, rates[0]));
    }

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
