using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.UnitTests.Algorithms.Forecasting;

public sealed class SeveralSeasonsTests
{
    private static readonly double[] _week = [10, 12, 11, 13, 20, 30, 5];

    [Fact]
    public void Weekly_and_yearly_seasons_of_daily_sales_are_continued()
    {
        double Truth(int day) => 100 + (0.05 * day) + _week[day % 7] + (30 * Math.Sin(2 * Math.PI * day / 365));
        var random = new Random(5);
        double[] series = [.. Enumerable.Range(0, 3 * 365).Select(day => Truth(day) + (4 * random.NextDouble()) - 2)];

        var both = ComputeError(new SeveralSeasons(365, 7));

        Assert.InRange(both, 0, 4);
        Assert.InRange(ComputeError(new SeveralSeasons(7)), 3 * both, double.MaxValue);

        double ComputeError(SeveralSeasons method) => method.Forecast(series, 180).Index()
            .Average(step => Math.Abs(step.Item - Truth(series.Length + step.Index)));
    }

    [Fact]
    public void A_series_is_decomposed_into_its_components()
    {
        double Day(int hour) => 20 * Math.Sin(2 * Math.PI * hour / 24);
        double Week(int hour) => hour % 168 >= 120 ? 25 : -10;
        double[] series = [.. Enumerable.Range(0, 6 * 168).Select(hour => 200 + Day(hour) + Week(hour))];

        var parts = SeasonalTrend.Decompose(series, 168, 24);

        Assert.Equal([24, 168], parts.Seasons.Select(part => part.Season));
        for (var hour = 168; hour < series.Length - 168; hour++)
        {
            Assert.Equal(200, parts.Trend[hour], 2.0);
            Assert.Equal(
                Day(hour) + Week(hour), parts.Seasons[0].Values[hour] + parts.Seasons[1].Values[hour], 2.0);
        }
    }

    [Fact]
    public void Smoothing_leaves_a_straight_line_unchanged()
    {
        double[] line = [.. Enumerable.Range(0, 30).Select(t => 5 + (2.0 * t))];

        Assert.All(Loess.Smooth(line, 11, 1).Index(), one => Assert.Equal(line[one.Index], one.Item, 1e-9));
        Assert.Equal(65, Loess.At(line, 30, 11, 1), 1e-9);
    }
}
