using Ecom.Analytics.Alerts;
using MathNet.Numerics.Distributions;

namespace Ecom.UnitTests.Analytics;

public sealed class DropDetectorTests
{
    [Theory]
    [InlineData(20, 50, 56, true)]
    [InlineData(33, 50, 56, false)]
    [InlineData(4_000, 5_000, 56, false)]
    [InlineData(0, 9, 56, false)]
    [InlineData(0, 50, 20, false)]
    public void A_drop_must_be_large_and_unlikely(long today, long usual, int days, bool isDrop) =>
        Assert.Equal(isDrop ? usual : null, DropDetector.Detect(today, [.. Enumerable.Repeat(usual, days)]));

    [Fact]
    public void A_weekday_on_which_the_shop_is_closed_is_no_drop() =>
        Assert.Null(DropDetector.Detect(0, [.. Enumerable.Range(1, 56).Select(back => back % 7 == 0 ? 0L : 100)]));

    [Fact]
    public void The_end_of_a_season_is_not_reported_for_weeks() =>
        Assert.Null(DropDetector.Detect(40, [.. Enumerable.Range(1, 56).Select(back => back <= 4 ? 40L : 100)]));

    [Fact]
    public void Repeated_checks_of_an_erratic_shop_raise_few_alerts()
    {
        var (random, days, alerts) = (new Random(1), new List<long[]>(), 0);
        for (var day = 0; day < 200; day++)
        {
            var (rate, orders) = (20 * LogNormal.Sample(random, 0, 0.3), 0L);
            long[] today = [.. Enumerable.Range(0, 24).Select(_ => orders += Poisson.Sample(random, rate))];
            var drops = today.Select((count, hour) =>
                DropDetector.Detect(count, [.. days.Take(DropDetector.HistoryDays).Select(one => one[hour])]));
            alerts += drops.Any(expected => expected is not null) ? 1 : 0;
            days.Insert(0, today);
        }

        Assert.InRange(alerts, 0, 2);
    }
}
