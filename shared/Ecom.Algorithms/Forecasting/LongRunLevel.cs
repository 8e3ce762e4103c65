using Ecom.Algorithms.Seasons;

namespace Ecom.Algorithms.Forecasting;

/// <summary>A product's mean demand since its last level shift, weighted by exposure.</summary>
/// <remarks>The latest weeks say little about distant months, and little about a slow seller's next month.</remarks>
internal sealed class LongRunLevel
{
    private const int Week = 7;
    private const int MinDays = 56;
    private const int RecentDays = 84;
    private const double HalfLifeWeeks = 39;
    private const double TransitionDays = 28;
    private const double DistantWeight = 0.75;

    // The squared share by which the true level of the recent days usually differs from the long-run level.
    private const double ChangeVariance = 0.01;

    // The limit keeps a product that is dying from returning to its old level.
    private const double MaxRatio = 2;

    private readonly double _level;
    private readonly double _weight;
    private readonly double _lastMonth;

    private LongRunLevel(double level, double weight, double lastMonth) =>
        (_level, _weight, _lastMonth) = (level, weight, lastMonth);

    /// <returns>Null if the history is too short.</returns>
    public static LongRunLevel? Estimate(DemandHistory product, double dispersion)
    {
        if (product.Units.Length < MinDays)
        {
            return null;
        }

        Tally[] days =
            [.. product.Units.Select((units, day) => new Tally(units * product.FactorOn(day), product.FactorOn(day)))];
        var weeks = days[(days.Length % Week)..].InBlocks(Week);

        // A change of the last month may not last, so only an older one ends the window.
        var bounds = Steps.Find(weeks, weeks.EstimateDispersion()).Bounds;
        var sum = default(Tally);
        for (var at = bounds.Last(bound => bound <= weeks.Length - 4); at < weeks.Length; at++)
        {
            var weight = Math.Pow(0.5, (weeks.Length - at) / HalfLifeWeeks);
            sum = sum.Plus(new(weight * weeks[at].Units, weight * weeks[at].Exposure));
        }

        var recentUnits = Math.Max(1, sum.Rate * days.Total(days.Length - RecentDays).Exposure);
        var lastMonth = days.Total(days.Length - (4 * Week)).Rate;
        return new(sum.Rate, dispersion / (dispersion + (ChangeVariance * recentUnits)), lastMonth);
    }

    /// <summary>Extends a forecast to all days that have a factor. Any trend ends at the horizon.</summary>
    /// <param name="point">The forecast without factors.</param>
    /// <param name="target">The level that later days approach; null to keep that of the forecast.</param>
    /// <param name="factors">The demand multiplier of each day; null for none.</param>
    /// <param name="lastYear">The levels that distant days return to; null for none.</param>
    public static float[] Extend(double[] point, LongRunLevel? target, double[]? factors, LastYear? lastYear)
    {
        var (units, week) = (new float[factors?.Length ?? point.Length], point[^Math.Min(Week, point.Length)..]);
        var near = week.Average();

        // A falling trend can end near zero although the product still sells.
        var max = Math.Max(near * MaxRatio, target?._lastMonth ?? 0);
        var distant = Math.Clamp(target?._level ?? near, near / MaxRatio, max);
        for (var day = 0; day < units.Length; day++)
        {
            units[day] = (float)((day < point.Length ? point[day] : GetUsual(day)) * (factors?[day] ?? 1));
        }

        return units;

        double GetUsual(int day)
        {
            var beyond = day - point.Length;
            var level = double.Lerp(near, distant, DistantWeight * (1 - Math.Exp(-beyond / TransitionDays)));
            var weekday = near > 0 ? week[beyond % week.Length] / near : 1;
            return weekday * (lastYear?.Blend(level, day, beyond) ?? level);
        }
    }

    /// <summary>Moves a forecast towards this level. The fewer sales it rests on, the further it moves.</summary>
    public double[] Steady(double[] point)
    {
        var near = point.Average();
        return Array.ConvertAll(point, day => double.Lerp(near, _level, _weight) * (near > 0 ? day / near : 1));
    }
}
