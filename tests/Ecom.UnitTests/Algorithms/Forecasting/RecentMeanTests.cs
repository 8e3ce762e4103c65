using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class RecentMeanTests
{
    [Fact]
    public void One_window_is_a_plain_mean_and_named_after_it()
    {
        var method = new RecentMean(7, 56);

        Assert.Equal("mean-56", method.Name);
        Assert.Equal(28 * 100 / 56.0, method.Forecast([.. new double[60], 100], 28).Sum(), 9);
    }

    [Fact]
    public void The_largest_week_of_eight_counts_as_the_next_largest()
    {
        double[] weeks = [.. Enumerable.Repeat(1.0, 56)];
        weeks[50] = 500;
        weeks[3] = 8;

        var forecast = new RecentMean(7, 56) { CapOneSeasonIn = 8 }.Forecast(weeks, 28);

        // Week 1 has 14 units, the last one 506, the others 7: 8 weeks of 7, 14 and once more 14.
        Assert.Equal(4 * ((6 * 7) + 14 + 14) / 8.0, forecast.Sum(), 9);
    }
}
