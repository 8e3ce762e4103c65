using CsCheck;
using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Tests which methods a product gets, and how an unfinished day affects its forecast.</summary>
public sealed class DemandMethodsTests
{
    private static readonly DemandPlanner _config = new(28, 56);
    private static readonly double[] _week = [4, 6, 5, 7, 12, 20, 2];

    [Fact]
    public void A_products_own_past_does_not_choose_its_method() => Assert.Equal(
        ["recent-rate", "mean"],
        Plan(Product(200, day => _week[day % 7] + day)).Selected.Backtests.Select(one => one.Method));

    [Fact]
    public void A_smoothing_variant_that_could_not_be_fitted_does_not_win_on_later_days()
    {
        var dice = new Random(1);
        double[] back = [.. Enumerable.Range(0, 730).Select(day => dice.Next(3, 12) * (day % 7 == 6 ? 2.0 : 1))];

        var plan = Plan(Product(730, day => back[^(day + 1)]), "ets");

        // Seven per day, and twice as many on one weekday.
        Assert.Equal(224, plan.Outlook.Sum(0, 28), 12.0);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_pinned_method_forecasts_as_it_does_alone()
    {
        var product = Product(100, day => day % 3 == 0 ? _week[day % 7] : 0);
        IForecaster[] methods =
        [
            new AutomaticSmoothing(7), new OptimisedTheta(7), new AutomaticArima(7), new SeveralSeasons(7),
            new CombinedMethods(7), new Theta(7),
            .. Enum.GetValues<IntermittentMethod>().Select(method => new IntermittentDemand(method)),
        ];

        Assert.All(methods, method => Assert.Equal(
            method.Forecast(product.Units, 28),
            Plan(product, method.Name).Selected.Forecast.Point));
    }

    [Theory]
    [InlineData("ets")]
    [InlineData("arima")]
    [InlineData("mstl")]
    [InlineData("combined")]
    [Trait("Category", "Slow")]
    public void A_rarely_refitted_method_keeps_weekdays_and_uses_no_later_data(string name)
    {
        double[] FirstErrors(double later) =>
            Plan(Product(150, day => day < 95 ? _week[day % 7] : later * day), name).Selected.Winner.Errors[0];

        // The first origin is day 67, and its four weeks end with day 94.
        Assert.Equal(FirstErrors(0), FirstErrors(9));
        Assert.All(FirstErrors(9), error => Assert.Equal(0, error, 0.5));
    }

    [Fact]
    public void Every_name_gives_a_plan_on_any_series() =>
        ForecasterConformanceTests.Demand.Where(units => units.Length > 0).Sample(
            units => Assert.All(DemandMethods.Names.Skip(2), name =>
            {
                var plan = Plan(Product(units.Length, day => units[day]), name);
                Assert.Equal(name, plan.Selected.Winner.Method);
                Assert.True(double.IsFinite(plan.Outlook.GetTotal(0, 28).High95), name);
            }),
            iter: 15,
            threads: 1);

    // One order of 4 units per day. Up to 8 more are noise, and an order counts with at most 12.
    [Theory]
    [InlineData(1, 1, 1, 0)]
    [InlineData(12, 3, 1, 0)]
    [InlineData(39, 1, 1, 0)]
    [InlineData(69, 17, 1, 1)]
    [InlineData(69, 17, 6, 0)]
    [InlineData(138, 34, 2, 1)]
    public void Today_counts_only_beyond_noise_and_planned_effects(int units, int orders, int factor, int rise)
    {
        double[] factors = [factor, .. Enumerable.Repeat(1.0, 27)];

        var plan = _config.Plan(
            Product(90, _ => 4), new([.. factors.Select(_ => 4.0)], factors), today: new SalesSoFar(units, orders));

        Assert.Equal(4 + rise, plan.Selected.Forecast.Point[1], 1e-9);
        Assert.Equal(rise > 0, plan.IsRaised);
    }

    private static DemandPlan Plan(DemandHistory product, string? method = null) => _config.Plan(
        product,
        new(new double[28], [.. Enumerable.Repeat(1.0, 28)]),
        method is null ? null : _config.FindMethod(method, product));

    private static DemandHistory Product(int days, Func<int, double> unitsOn, int shopLines = 10)
    {
        double[] units = [.. Enumerable.Range(0, days).Select(unitsOn)];
        return new DemandHistory(
            units, [.. units.Select(sold => sold > 0 ? 1.0 : 0)], [.. units.Select(_ => (double)shopLines)]);
    }
}
