using Ecom.Analytics.Changes;
using MathNet.Numerics.Statistics;

namespace Ecom.Analytics.Alerts;

/// <summary>Decides whether today's orders so far are unusually few.</summary>
/// <remarks>It counts orders instead of money, which a single wholesale order can dominate.</remarks>
internal static class DropDetector
{
    public const int HistoryDays = 56;

    private const int MinWeeks = 3;
    private const int MinExpected = 10;
    private const double MinDrop = 0.3;

    // This is the chance of a false alert at one check. It is small because a day has many checks.
    private const double Level = 0.0005;

    /// <summary>Returns the expected number of orders if today is unusually far below it, and otherwise null.</summary>
    /// <param name="today">Today's orders so far.</param>
    /// <param name="earlier">The orders up to the same time of each earlier day, starting with yesterday.</param>
    public static double? Detect(long today, IReadOnlyList<long> earlier)
    {
        if (earlier.Count < 7 * MinWeeks)
        {
            return null;
        }

        // Each earlier day is compared with the other days of its weekday, unless the shop is closed on those.
        var days = earlier.Select((orders, index) => (Orders: orders, Usual: GetUsual(index))).ToArray();
        var noise = Noise.Estimate([.. days.Where(day => day.Usual > 0).Select(day => Score(day.Orders, day.Usual))]);

        // A lower level that has lasted for days, as after Christmas, is no longer news.
        var level = days.Take(7).Where(day => day.Usual > 0).Select(day => day.Orders / day.Usual).Median();
        var expected = GetUsual(-1) * Math.Min(1, level);
        return expected >= MinExpected && today <= (1 - MinDrop) * expected
            && noise.GetChance(Score(today, expected)) / 2 < Level
                ? expected
                : null;

        double GetUsual(int day) =>
            earlier.Where((_, other) => other != day && (other - day) % 7 == 0).Select(one => (double)one).Median();
    }

    // The Anscombe transform gives a Poisson count a variance of 1.
    private static double Score(double count, double mean) => 2 * (Math.Sqrt(count + 0.375) - Math.Sqrt(mean + 0.375));
}
