using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Ten weeks of a product that sells 10 a day at 1,000, with an elasticity of -2.</summary>
public sealed class MarkdownOptimizerTests
{
    [Theory]
    [InlineData(800)]
    [InlineData(1300)]
    [InlineData(2500)]
    public void The_steps_sell_everything_for_nearly_the_revenue_of_the_ideal_price(int stock)
    {
        var optimizer = new MarkdownOptimizer([Create(stock)], 0);

        var (schedule, clears) = optimizer.Optimize();

        var outcome = optimizer.Evaluate(0, schedule);
        Assert.True(clears && outcome.Leftover <= 0.5);
        Assert.InRange(outcome.Revenue / (stock * 1000 * Math.Sqrt(700.0 / stock)), 0.985, 1);
        Assert.Equal(stock - 700, optimizer.Evaluate(0, default).Leftover, 1e-6);
    }

    [Fact]
    public void A_coming_season_makes_a_markdown_unnecessary() =>
        Assert.Equal((default, true), Optimize(Create(1300, day => day < 50 ? 10 : 50)));

    [Fact]
    public void A_late_delivery_is_marked_down_only_once_it_arrives() =>
        Assert.Equal((new(0, 0, 56, 5), true), Optimize(Create(100) with { Deliveries = [new(56, 560)] }));

    [Theory]
    [InlineData(10)]
    [InlineData(0)]
    public void Stock_that_cannot_clear_gets_the_lowest_price_at_once(int daily) =>
        Assert.Equal((new(0, 5, 0, 5), false), Optimize(Create(5000, _ => daily)));

    [Fact]
    public void One_odd_size_does_not_mark_down_its_group() =>
        Assert.Equal((default, true), Optimize(Create(600), Create(5, _ => 0)));

    [Fact]
    public void Demand_one_standard_deviation_above_the_stock_clears_it_five_times_in_six()
    {
        var item = Create(630);
        var optimizer = new MarkdownOptimizer([item with { Demand = item.Demand with { Dispersion = 7 } }], 0);

        Assert.Equal(0.84, optimizer.Evaluate(0, default).ChanceOfClearing, 0.02);
        Assert.Equal(5.5, optimizer.Evaluate(0, default).Leftover, 0.7);
    }

    private static (MarkdownSchedule, bool) Optimize(params MarkdownItem[] items) =>
        new MarkdownOptimizer(items, 0).Optimize();

    private static MarkdownItem Create(int stock, Func<int, float>? demand = null) => new(
        new DemandOutlook([.. Enumerable.Range(0, 70).Select(demand ?? (_ => 10))], 0, 0, 0),
        stock,
        [1000, 900, 800, 700, 600, 500],
        new PriceResponse(-2, 0, 1));
}
