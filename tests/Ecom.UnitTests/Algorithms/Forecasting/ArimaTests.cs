using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class ArimaTests
{
    [Fact]
    public void The_coefficients_of_a_simulated_series_are_found()
    {
        // Each value has 0.7 of the last one, 0.4 of the last error and 0.5 of the error a season ago.
        var errors = Noise(4_000, seed: 1);
        var series = new double[errors.Length];
        for (var t = 13; t < series.Length; t++)
        {
            series[t] = (0.7 * series[t - 1]) + errors[t] + (0.4 * errors[t - 1])
                + (0.5 * (errors[t - 12] + (0.4 * errors[t - 13])));
        }

        var model = new ArimaModel(
            [.. series[100..].Select(value => 10 + value)], 12, new ArimaOrder(1, 1, 0, 1, HasMean: true));

        double[] expected = [0.7, 0.4, 0.5, 10];
        Assert.All(expected.Index(), one => Assert.Equal(
            one.Item, model.Coefficients[one.Index], one.Item == 10 ? 0.3 : 0.05));
    }

    [Fact]
    public void The_search_finds_the_terms_that_a_series_has()
    {
        var series = Noise(600, seed: 2);
        for (var t = 2; t < series.Length; t++)
        {
            series[t] += (1.2 * series[t - 1]) - (0.5 * series[t - 2]);
        }

        var coefficients = AutomaticArima.Search(series, 1, mayHaveMean: false).Coefficients;

        Assert.Equal(2, coefficients.Length);
        Assert.Equal(1.2, coefficients[0], 0.1);
        Assert.Equal(-0.5, coefficients[1], 0.1);
    }

    [Fact]
    public void A_series_is_differenced_until_it_is_stationary()
    {
        var noise = Noise(200, seed: 3);
        var (walk, sum) = (new double[noise.Length], 0.0);
        for (var t = 0; t < walk.Length; t++)
        {
            sum += noise[t];
            walk[t] = sum;
        }

        double[] season = [.. noise.Select((value, t) => value + (10 * (t % 4)))];

        Assert.Equal(0, new Differences(noise, 1).Count);
        Assert.Equal(walk.Length - 1, new Differences(walk, 1).Series.Length);
        Assert.Equal(season.Length - 4, new Differences(season, 4).Series.Length);
    }

    [Fact]
    public void Differencing_is_inverted()
    {
        double Truth(int t) => (t * t) + (30 * (t % 4));
        double[] series = [.. Enumerable.Range(0, 60).Select(Truth)];
        var steps = new Differences(series, 4);
        Assert.True(steps.Count > 1);

        // These steps reduce a quadratic series to a constant.
        double[] forecast = [.. Enumerable.Repeat(steps.Series[^1], 9)];
        steps.Restore(forecast);

        Assert.All(forecast.Index(), step => Assert.Equal(Truth(60 + step.Index), step.Item, 1e-6));
    }

    [Fact]
    public void Exponential_growth_with_a_season_is_continued()
    {
        double[] season = [0.6, 0.7, 0.9, 1, 1.1, 1.3, 1.5, 1.4, 1.2, 0.9, 0.7, 0.7];
        var noise = Noise(120, seed: 4);
        double Truth(int t) => 100 * Math.Pow(1.01, t) * season[t % 12];

        var forecast = new AutomaticArima(12).Forecast(
            [.. noise.Select((value, t) => Truth(t) * (1 + (0.02 * value)))], 12);

        Assert.All(forecast.Index(), step => Assert.InRange(step.Item / Truth(120 + step.Index), 0.92, 1.08));
    }

    private static double[] Noise(int count, int seed)
    {
        var random = new Random(seed);
        return [.. Enumerable.Range(0, count).Select(_ =>
            Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(2 * Math.PI * random.NextDouble()))];
    }
}
