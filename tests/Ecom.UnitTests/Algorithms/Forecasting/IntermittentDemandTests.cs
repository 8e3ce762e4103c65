using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class IntermittentDemandTests
{
    public static TheoryData<IntermittentMethod> Methods => [.. Enum.GetValues<IntermittentMethod>()];

    // Sales of 4, 2 and 6 after 3, 2 and 4 periods. With a weight of a half: size 4.5, interval 3.25, and the chance of
    // a sale 1/3, 1/6, 7/12, 7/24, 7/48, 7/96, 103/192, 103/384.
    [Theory]
    [InlineData(IntermittentMethod.Croston, 4.5 / 3.25)]
    [InlineData(IntermittentMethod.Sba, 0.75 * 4.5 / 3.25)]
    [InlineData(IntermittentMethod.Tsb, 4.5 * 103 / 384)]
    public void Sizes_and_times_between_sales_are_smoothed(IntermittentMethod method, double expected)
    {
        double[] history = [0, 0, 4, 0, 2, 0, 0, 0, 6, 0];

        Assert.All(
            new IntermittentDemand(method, 0.5).Forecast(history, 3), value => Assert.Equal(expected, value, 1e-12));
    }

    [Fact]
    public void Sums_cover_the_mean_time_between_sales()
    {
        // A sale every third period. The sums, from the end, are 6 and 2; the first period is left over.
        double[] history = [0, 0, 6, 0, 0, 2, 0];

        var forecast = new IntermittentDemand(IntermittentMethod.Adida).Forecast(history, 2);

        Assert.All(forecast, value => Assert.Equal(4.0 / 3, value, 1e-12));
    }

    [Fact]
    public void All_aggregation_levels_up_to_that_time_have_equal_weight()
    {
        double[] history = [0, 0, 6, 0, 0, 2, 0];

        var forecast = new IntermittentDemand(IntermittentMethod.Imapa).Forecast(history, 1)[0];

        var (single, pairs) = (ExponentialSmoothing.Fit(history).Level, ExponentialSmoothing.Fit([6, 0, 2]).Level / 2);
        Assert.Equal((single + pairs + (4.0 / 3)) / 3, forecast, 1e-12);
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public void Methods_that_update_every_period_decay_when_a_product_stops_selling(IntermittentMethod method)
    {
        double[] history = [.. Enumerable.Range(1, 30).Select(t => t % 3 == 0 ? 3.0 : 0), .. new double[60]];

        var left = new IntermittentDemand(method).Forecast(history, 1)[0];

        var forgets = method is not (IntermittentMethod.Croston or IntermittentMethod.Sba);
        Assert.Equal(forgets, left < 0.5);
    }
}
