using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class FittedSmoothingTests
{
    private const int Horizon = 13;

    private static readonly double[] _series =
        [.. Enumerable.Range(0, 100).Select(t => 50 + t + (10 * Math.Sin(t * Math.PI / 3.5)) + (t * 7919 % 11))];

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    public void Incremental_updates_equal_a_run_over_the_longer_series(int season)
    {
        var (single, together) = (FittedSmoothing.Fit(_series.AsSpan(..60), season),
            FittedSmoothing.Fit(_series.AsSpan(..60), season));
        var before = single.Forecast(Horizon);

        together.Observe(_series.AsSpan(60..));
        foreach (var value in _series[60..])
        {
            single.Observe(value);
        }

        Assert.Equal(together.Forecast(Horizon), single.Forecast(Horizon));
        Assert.NotEqual(before[0], single.Forecast(1)[0], 10.0);
    }

    [Fact]
    public void Updates_keep_the_fitted_smoothing_weight()
    {
        // The first form has a level and nothing else: its forecast moves by a fixed share of each error.
        var model = SmoothingModel.FitAll([.. _series.Select((value, t) => value - t)], 1).First();
        var level = Next();
        model.Observe([level + 1]);
        var weight = Next() - level;
        level += weight;
        Assert.InRange(weight, 0.0001, 0.9999);

        foreach (var value in _series)
        {
            model.Observe([value]);
            level += weight * (value - level);
        }

        Assert.Equal(level, Next(), 1e-6);

        double Next()
        {
            double[] sum = [0];
            model.AddForecast(1, sum);
            return sum[0];
        }
    }

    [Fact]
    public void A_product_that_stops_selling_is_forecast_not_to_sell()
    {
        var fitted = FittedSmoothing.Fit(_series, 7);

        fitted.Observe(new double[200]);

        Assert.All(fitted.Forecast(Horizon), value => Assert.InRange(value, 0, 5));
    }

    [Fact]
    public void Invalid_series_and_values_are_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => FittedSmoothing.Fit([1, 2, 3, 4], 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => FittedSmoothing.Fit(_series, 1).Observe(double.NaN));
    }
}
