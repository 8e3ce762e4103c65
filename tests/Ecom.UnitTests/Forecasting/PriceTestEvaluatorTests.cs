using Ecom.Api.Forecasting;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.PriceTests;
using MathNet.Numerics.Distributions;
using Xunit.Abstractions;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Simulated tests in a shop with a season, busy weeks and weekly noise.</summary>
public sealed class PriceTestEvaluatorTests(ITestOutputHelper output)
{
    private const int Runs = 500;

    private static readonly PriceTestPlan _plan = new()
    {
        ProductId = "mug", Price = 2000, TestPrice = 2400, Cost = 1000, FirstDay = new(2027, 3, 1), Weeks = 8,
    };

    private static readonly double _breakEven = -Math.Log(1.4) / Math.Log(1.2);

    private readonly Random _random = new(1);

    [Theory]
    [InlineData(0.7, 0.07, 168)]
    [InlineData(10, 0.07, 168)]
    [InlineData(50, 0.2, 168)]
    [InlineData(10, 0.2, 0)]
    [Trait("Category", "Slow")]
    public void Without_an_effect_on_profit_about_one_test_in_twenty_concludes(double daily, double noise, int history)
    {
        var share = GetShare(() =>
            Evaluate(Simulate(_plan, daily, _breakEven, noise, history)).Outcome is "gain" or "loss");

        Assert.InRange(share, 0.005, 0.07);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_proposed_test_has_its_stated_power()
    {
        var design = PriceTestDesign.Propose(2000, 1000, 10, 1, -1);
        var plan = _plan with { TestPrice = design.TestPrice, Weeks = design.Weeks };

        Assert.True(design.IsFeasible);
        var power = GetShare(() => Evaluate(Simulate(plan, 10, -1), plan).Elasticity!.Low95 > -1 - design.Precision);
        Assert.InRange(power, 0.72, 0.9);
    }

    [Fact]
    public void A_proposal_follows_the_margin_and_admits_when_sales_are_too_low()
    {
        Assert.Equal(1800, PriceTestDesign.Propose(2000, 200, 500, 1, -3).TestPrice);
        Assert.True(PriceTestDesign.Propose(2000, 1800, 500, 1, -3).TestPrice > 2000);
        Assert.Contains("too little", PriceTestDesign.Propose(2000, null, 0, 0).Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void Busy_test_weeks_and_an_unreported_stock_out_are_not_taken_for_the_price()
    {
        var days = Simulate(_plan, 200, -4, noise: 0).Select(day =>
            day.Day.DayNumber - _plan.FirstDay.DayNumber is >= 9 and < 17
                ? day with { Units = 0, Orders = 0, Price = null }
                : day.Price == 2400 ? day with { Units = 2 * day.Units, Shop = 2 * day.Shop } : day);

        var result = Evaluate([.. days]);

        Assert.Equal(("loss", 48), (result.Outcome, result.Weeks.Sum(week => week.Days)));
        Assert.Equal(-4, result.Elasticity!.Expected, 0.5);
    }

    [Fact]
    public void A_short_peak_that_the_product_also_had_last_year_is_allowed_for()
    {
        var days = Simulate(_plan, 200, -4, noise: 0).Select(day =>
        {
            var peak = day.Day.DayNumber - _plan.FirstDay.DayNumber is >= 35 and < 49 ? 4 : 1;
            return day with { Units = peak * day.Units, UnitsLastYear = 100 * peak, ShopLastYear = 500 };
        });

        Assert.Equal(-4, Evaluate([.. days]).Elasticity!.Expected, 0.5);
    }

    [Fact]
    public void The_result_follows_the_orders_rather_than_the_plan()
    {
        Assert.Equal("not_charged", Evaluate(Simulate(_plan with { TestPrice = 2000 }, 0.5, -2)).Outcome);
        Assert.Equal("incomplete", Evaluate(Simulate(_plan, 50, 0)[..^10]).Outcome);
        Assert.Equal("inconclusive", Evaluate(Simulate(_plan, 1e-9, 0)).Outcome);
        Assert.Equal(-3, Evaluate(Simulate(_plan with { TestPrice = 3000 }, 200, -3, 0)).Elasticity!.Expected, 0.3);
    }

    private static PriceTestResult Evaluate(TestDay[] days, PriceTestPlan? plan = null) =>
        new PriceTestEvaluator(plan ?? _plan).Evaluate(days, "ended");

    private double GetShare(Func<bool> happens)
    {
        var share = Enumerable.Range(0, Runs).Count(_ => happens()) / (double)Runs;
        output.WriteLine($"Share: {share:0.0%}");
        return share;
    }

    private TestDay[] Simulate(
        PriceTestPlan plan, double daily, double elasticity, double noise = 0.07, int history = 168)
    {
        var phase = _random.NextDouble() * Math.Tau;
        return
        [
            .. from week in Enumerable.Range(-history / 7, (history / 7) + plan.Weeks)
               let traffic = LogNormal.Sample(_random, 0, 0.2)
               let own = LogNormal.Sample(_random, 0.4 * Math.Sin(phase + (Math.Tau * week / 52)), noise)
               let price = (double)(week >= 0 && PriceTestDesign.IsTestWeek(week) ? plan.TestPrice : plan.Price)
               from day in Enumerable.Range(7 * week, 7)
               let units = Poisson.Sample(_random, daily * traffic * own * Math.Pow(price / plan.Price, elasticity))
               select new TestDay
               {
                   Day = plan.FirstDay.AddDays(day),
                   Units = units,
                   Orders = units,
                   Price = units > 0 ? price : null,
                   Shop = Poisson.Sample(_random, 500 * traffic),
               },
        ];
    }
}
