using Ecom.Algorithms.Numerics;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class SmoothingTests
{
    private const int Horizon = 12;

    public static TheoryData<IForecaster> Methods =>
    [
        new OptimisedTheta(12), new AutomaticSmoothing(12), new AutomaticArima(12), new AutomaticArima(52),
        new SeveralSeasons(52, 7), new CombinedMethods(12), new CombinedMethods(1),
    ];

    [Theory]
    [MemberData(nameof(Methods))]
    public void A_series_of_any_kind_is_continued_with_finite_values(IForecaster method)
    {
        double[][] all =
        [
            [], [3], [0, 0], [5, 5, 5, 5, 5, 5, 5], [0, 0, 0, 0, 0, 0, 1], [1, -2, 3, -4, 5, -6, 7],
            [.. Enumerable.Range(0, 40).Select(t => 1e9 * (1 + (t % 12)))],
            [.. Enumerable.Range(0, 200).Select(t => (double)(t % 52))],
        ];

        foreach (var series in all)
        {
            var forecast = method.Forecast(series, Horizon);
            Assert.Equal(Horizon, forecast.Length);
            Assert.All(forecast, value => Assert.True(double.IsFinite(value) && value >= 0, $"{value}"));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Trend_and_season_are_continued(bool isFactor)
    {
        double[] season = [0.6, 0.7, 0.9, 1, 1.1, 1.3, 1.5, 1.4, 1.2, 0.9, 0.7, 0.7];
        double Truth(int t) => isFactor ? (100 + t) * season[t % 12] : 100 + t + (50 * season[t % 12]);
        double[] series = [.. Enumerable.Range(0, 96).Select(Truth)];

        var forecast = new AutomaticSmoothing(12).Forecast(series, Horizon);

        Assert.All(forecast.Index(), step => Assert.InRange(step.Item / Truth(96 + step.Index), 0.97, 1.03));
    }

    [Fact]
    public void The_weeks_of_a_year_are_found_in_a_long_series()
    {
        double Truth(int t) => 100 + (40 * Math.Sin(2 * Math.PI * t / 52));
        double[] series = [.. Enumerable.Range(0, 260).Select(Truth)];

        var forecast = new CombinedMethods(1).Forecast(series, 26);

        Assert.All(forecast.Index(), step => Assert.Equal(Truth(260 + step.Index), step.Item, 3.0));
    }

    [Fact]
    public void A_minimum_is_found_without_gradients()
    {
        double[] at = [-1.2, 1];

        var min = NelderMead.Minimise(
            point => (100 * Math.Pow(point[1] - (point[0] * point[0]), 2)) + Math.Pow(1 - point[0], 2),
            at, 0.5, 1e-12, 1_000);

        Assert.Equal((0, 1, 1), (Math.Round(min, 4), Math.Round(at[0], 2), Math.Round(at[1], 2)));
    }

    [Fact]
    public void Slow_sellers_get_their_empirical_quantiles()
    {
        var random = new Random(3);
        double[][] products = [.. Enumerable.Range(0, 400).Select(_ => Enumerable.Range(0, 48)
            .Select(_ => random.NextDouble() < 0.3 ? random.Next(1, 4) : 0.0).ToArray())];
        double[][] known = [.. products.Select(units => units[..36])];

        var demand = SlowDemand.Learn(known, 12);

        var above = products.Average(
            units => units[36..].Average(sold => sold > demand.Quantile(units.AsSpan(..36), 0.9) ? 1 : 0.0));
        Assert.InRange(above, 0.05, 0.15);
        Assert.Equal(0.6, products.Average(units => demand.Expected(units.AsSpan(..36))), 0.05);
        Assert.Equal(0, demand.Quantile(new double[36], 0.9));
    }
}
