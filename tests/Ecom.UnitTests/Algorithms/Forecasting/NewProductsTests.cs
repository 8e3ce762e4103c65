using Ecom.Algorithms.Forecasting;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Old products, and twelve each that began with three, six and nine units a day.</summary>
public sealed class NewProductsTests
{
    private static readonly ProductKind _tea = new("tea", 4);
    private static readonly ProductKind _expensiveTea = new("tea", 40);
    private static readonly ProductKind _cups = new("cups", 40);

    [Fact]
    public void A_new_product_is_forecast_from_the_launches_of_similar_products()
    {
        Assert.Equal(3, Expected(_tea, []), 12);
        Assert.Equal(6, Expected(_expensiveTea, []), 12);
        Assert.Equal(9, Expected(_cups, []), 12);
    }

    [Fact]
    public void An_unseen_kind_falls_back_to_the_next_broader_one()
    {
        Assert.Equal(4.5, Expected(new ProductKind("tea", 12), []), 12);
        Assert.Equal(7.5, Expected(new ProductKind("pots", 30), []), 12);
        Assert.Equal(6, Expected(ProductKind.Unknown, []), 12);
    }

    [Fact]
    public void Its_own_sales_gain_weight_over_time_except_for_the_first_day()
    {
        Assert.Equal(3, Expected(_tea, [50]), 12);
        Assert.Equal(
            ((14 * 3) + (14 * 10)) / 28.0,
            Expected(_tea, [50, .. Enumerable.Range(0, 14).Select(day => day % 2 * 20.0)]),
            12);
    }

    [Fact]
    public void Constant_daily_sales_are_forecast_to_continue() =>
        Assert.Equal(10, Expected(_tea, [10, 10, 10, 10]), 12);

    [Fact]
    public void Without_observed_launches_there_is_no_forecast()
    {
        var all = new NewProducts();
        for (var product = 0; product < 30; product++)
        {
            all.Add(_tea, Enumerable.Repeat(5.0, 300).ToArray());
        }

        Assert.Null(all.GetForecaster(_tea));
    }

    private static double Expected(ProductKind kind, double[] history)
    {
        var all = new NewProducts();
        for (var product = 0; product < 12; product++)
        {
            // Adds a product that predates the shop's history, and a value that occurs only on a first day.
            all.Add(_tea, Enumerable.Repeat(100.0, 300).ToArray());
            all.Add(_tea, [70, .. Enumerable.Repeat(3.0, 60)]);
            all.Add(_expensiveTea, [70, .. Enumerable.Repeat(6.0, 60)]);
            all.Add(_cups, [70, .. Enumerable.Repeat(9.0, 60)]);
        }

        var forecast = all.GetForecaster(kind)!.Forecast(history, 28);
        Assert.All(forecast, day => Assert.Equal(forecast[0], day));
        return forecast[0];
    }
}
