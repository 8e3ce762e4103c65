using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>A product has 2 of a shop's 100 order lines a day, each of 3 units, unless a test says otherwise.</summary>
public sealed class ShopShareTests
{
    private const int Days = 140;

    [Fact]
    public void A_steady_product_keeps_its_level() => Assert.Equal(6, GetLevel(Shop(_ => 1)), 9);

    [Fact]
    public void A_product_follows_a_shop_that_has_doubled_two_months_ago() =>
        Assert.Equal(12, GetLevel(Shop(day => day >= Days - 56 ? 2 : 1)), 9);

    [Fact]
    public void Two_days_of_six_times_the_traffic_move_the_forecast_by_less_than_a_twentieth() =>
        Assert.InRange(GetLevel(Shop(day => day >= Days - 2 ? 6 : 1)), 6, 6.3);

    [Fact]
    public void Twelve_days_of_holidays_cost_no_more_than_their_share_of_the_history() =>
        Assert.Equal(6 * 128.0 / Days, GetLevel(Shop(day => day >= Days - 12 ? 0 : 1)), 9);

    [Fact]
    public void A_bulk_order_counts_as_one_order_more()
    {
        var product = Shop(_ => 1);
        product.Units[^3] += 300;
        product.Orders[^3]++;

        Assert.InRange(GetLevel(product), 6, 7);
    }

    [Fact]
    public void The_past_is_forecast_without_what_came_after_it()
    {
        var product = Shop(day => day >= 100 ? 5 : 1);

        Assert.Equal(42, CreateShare(product).Forecast(product.Units.AsSpan(0, 100), 7).Sum(), 9);
    }

    [Fact]
    public void A_product_without_sales_is_forecast_as_zero() => Assert.Equal(0, GetLevel(Shop(_ => 0)));

    private static double GetLevel(DemandHistory product) => CreateShare(product).Level(Days);

    private static ShopShare CreateShare(DemandHistory product) =>
        new(product, new ExponentialDecay(halfLife: 28));

    private static DemandHistory Shop(Func<int, double> traffic)
    {
        double[] Times(double usual) => [.. Enumerable.Range(0, Days).Select(day => usual * traffic(day))];
        return new DemandHistory(Times(6), Times(2), Times(100));
    }
}
