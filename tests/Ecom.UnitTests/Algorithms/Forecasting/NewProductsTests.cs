using Ecom.Algorithms.Forecasting;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Old products, and twelve each that began with three, six and nine units a day.</summary>
public sealed class NewProductsTests
{
    private static readonly ProductKind _tea = new("tea", 4);
    private static readonly ProductKind _dearTea = new("tea", 40);
    private static readonly ProductKind _cups = new("cups", 40);

    [Fact]
    public void Before_its_first_day_a_product_is_expected_to_sell_as_its_likes_began()
    {
        Assert.Equal(3, Expected(_tea, []), 12);
        Assert.Equal(6, Expected(_dearTea, []), 12);
        Assert.Equal(9, Expected(_cups, []), 12);
    }

    [Fact]
    public void Of_a_kind_never_seen_the_next_wider_one_tells()
    {
        Assert.Equal(4.5, Expected(new ProductKind("tea", 12), []), 12);
        Assert.Equal(7.5, Expected(new ProductKind("pots", 30), []), 12);
        Assert.Equal(6, Expected(ProductKind.Unknown, []), 12);
    }

    [Fact]
    public void Its_own_days_count_more_and_more_but_not_the_first()
    {
        Assert.Equal(3, Expected(_tea, [50]), 12);
        Assert.Equal(
            ((14 * 3) + (14 * 10)) / 28.0,
            Expected(_tea, [50, .. Enumerable.Range(0, 14).Select(day => day % 2 * 20.0)]),
            12);
    }

    [Fact]
    public void What_sells_the_same_each_day_goes_on_to() =>
        Assert.Equal(10, Expected(_tea, [10, 10, 10, 10]), 12);

    [Fact]
    public void Where_no_product_was_seen_to_begin_nothing_is_known()
    {
        var all = new NewProducts();
        for (var product = 0; product < 30; product++)
        {
            all.Add(_tea, Enumerable.Repeat(5.0, 300).ToArray());
        }

        Assert.Null(all.For(_tea));
    }

    private static double Expected(ProductKind kind, double[] history)
    {
        var all = new NewProducts();
        for (var product = 0; product < 12; product++)
        {
            // Adds a product that predates the shop's history, and a value that occurs only on a first day.
            all.Add(_tea, Enumerable.Repeat(100.0, 300).ToArray());
            all.Add(_tea, [70, .. Enumerable.Repeat(3.0, 60)]);
            all.Add(_dearTea, [70, .. Enumerable.Repeat(6.0, 60)]);
            all.Add(_cups, [70, .. Enumerable.Repeat(9.0, 60)]);
        }

        var forecast = all.For(kind)!.Forecast(history, 28);
        Assert.All(forecast, day => Assert.Equal(forecast[0], day));
        return forecast[0];
    }
}
