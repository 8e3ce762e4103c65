using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>Separates growth, decline and changes of level from a season.</summary>
/// <remarks>
/// A season ends a year where it began. So the difference between a year's last weeks and the same weeks a year before
/// is a change of level, and only the movement around the way from one to the other can be a season.
/// </remarks>
internal static class LevelPath
{
    // Both ends get these orders and this share of the mean, so that two quiet months do not differ by chance.
    private const double PriorOrders = 8;
    private const double PriorShare = 0.05;

    /// <summary>Returns the relative level of each week.</summary>
    /// <param name="weeks">A year and the month before it, the latest week first.</param>
    /// <param name="ordinary">
    /// The same weeks without Christmas, if no other year can tell when the level changed. Their every move towards the
    /// new level then counts as a part of the change. Without them, the level changes evenly.
    /// </param>
    /// <param name="dispersion">The variance per unit.</param>
    public static double[] Find(Tally[] weeks, Tally[]? ordinary, double dispersion)
    {
        var prior = (PriorOrders * dispersion / Month) + (PriorShare * weeks.Total().Rate);
        var (now, before) = (GetEnd(weeks).Rate + prior, GetEnd(Enumerable.Reverse(weeks)).Rate + prior);
        if (ordinary is null)
        {
            return [.. weeks.Select((_, ago) => Math.Pow(before / now, (double)ago * Week / Year))];
        }

        // If the history begins with Christmas, the level before it is unknown, and may have been today's.
        var (low, high) = (Math.Min(now, before), Math.Max(now, before));
        var known = Array.FindLastIndex(weeks, one => one.IsObserved);
        return
        [
            .. FitMonotone(ordinary, Math.Sign(before - now))
                .Select((rate, ago) => ago > known ? high : Math.Clamp(rate + prior, low, high)),
        ];
    }

    private static Tally GetEnd(IEnumerable<Tally> weeks) =>
        weeks.Aggregate(default(Tally), (sum, week) => sum.Exposure < Month ? sum.Plus(week) : sum);

    // Isotonic regression, by pooling adjacent violators.
    private static IEnumerable<double> FitMonotone(Tally[] weeks, int direction)
    {
        var pools = new Stack<(Tally Sum, int Weeks)>();
        foreach (var week in weeks)
        {
            var pool = (Sum: week, Weeks: 1);
            while (pools.TryPeek(out var last)
                && !(last.Sum.IsObserved && pool.Sum.IsObserved && direction * (pool.Sum.Rate - last.Sum.Rate) > 0))
            {
                pool = (pool.Sum.Plus(last.Sum), pool.Weeks + pools.Pop().Weeks);
            }

            pools.Push(pool);
        }

        return pools.Reverse().SelectMany(pool => Enumerable.Repeat(pool.Sum.Rate, pool.Weeks));
    }
}
