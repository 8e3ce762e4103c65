using Ecom.Algorithms.Demand;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class StockedDaysTests
{
    [Fact]
    public void Of_ten_days_without_stock_a_week_is_dropped_and_three_are_imputed_by_weekday()
    {
        double[] units = [1, 2, 3, 4, 5, 6, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 8];

        var (series, days) = StockedDays.Filter(units, [.. units.Select(sold => sold == 0)]);

        Assert.Equal([1, 2, 3, 4, 5, 6, 7, 1, 2, 3, 8], series);
        Assert.Equal([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 17], days);
    }

    [Fact]
    public void Nothing_is_imputed_for_a_product_that_sold_out_in_its_first_week()
    {
        var (series, days) = StockedDays.Filter([1, 0, 0, 0, 0, 0], [false, true, true, true, true, true]);

        Assert.Equal([1], series);
        Assert.Equal([0], days);
    }

    [Fact]
    public void A_product_that_never_ran_out_is_unchanged()
    {
        var (series, days) = StockedDays.Filter([0, 2, 0], [false, false, false]);

        Assert.Equal([0, 2, 0], series);
        Assert.Equal([0, 1, 2], days);
    }
}
