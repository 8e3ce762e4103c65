using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>A run of days without sales that is too long for chance.</summary>
/// <param name="From">The first day.</param>
/// <param name="To">The day after the last.</param>
/// <param name="Kind">A probable stock-out, a closure of the shop, or a stop that lasts until today.</param>
internal readonly record struct SalesGap(int From, int To, DemandChangeKind Kind);

/// <summary>Finds the gaps in a product's sales.</summary>
/// <remarks>
/// A run is compared with the share of days without sales before it, so order sizes do not matter. Closed weekdays and
/// days without stock are no evidence.
/// </remarks>
internal static class SalesGaps
{
    /// <summary>A longer run is an off-season or a relaunch.</summary>
    public const int MaxDays = 120;

    private const int MinDays = 3;
    private const int NearDays = 14;
    private const int UsualDays = 56;

    // A shop that is still silent after this long is no longer taken to be on holiday.
    private const int MaxOngoingClosureDays = 35;

    // The negative logarithm of the probability that chance explains a run: about one in a million.
    private const double MinEvidence = 14;

    /// <param name="days">The product's sales.</param>
    /// <param name="shop">The shop's order lines on the same days.</param>
    public static List<SalesGap> Find(Tally[] days, double[] shop)
    {
        var units = Array.ConvertAll(days, day => day.Units);
        var closed = ClosedWeekdays.Find(new DemandHistory(units, units, shop));
        List<int> open =
            [.. Enumerable.Range(0, days.Length).Where(day => days[day].IsObserved && !closed[day % Week])];
        return [.. Remove(shop, open, isShop: true), .. Remove(units, open, isShop: false)];
    }

    // Returns the gaps, and removes them from the days.
    private static List<SalesGap> Remove(double[] sales, List<int> days, bool isShop)
    {
        var gaps = new List<SalesGap>();
        for (var first = 0; first < days.Count; first++)
        {
            var end = first;
            while (end < days.Count && sales[days[end]] <= 0)
            {
                end++;
            }

            if (first >= Week && end - first >= MinDays && IsGap(sales, days, first, end, isShop))
            {
                var isOngoing = end == days.Count;
                gaps.Add(new(
                    days[first],
                    isOngoing ? sales.Length : days[end - 1] + 1,
                    isShop ? DemandChangeKind.Closure
                        : isOngoing ? DemandChangeKind.Stopped : DemandChangeKind.StockOut));
                days.RemoveRange(first, end - first);
            }
            else
            {
                first = end;
            }
        }

        return gaps;
    }

    private static bool IsGap(double[] sales, List<int> days, int first, int end, bool isShop)
    {
        double ShareOfZeros(int from, int to)
        {
            (from, to, var count) = (Math.Max(0, from), Math.Min(days.Count, to), 0.0);
            for (var at = from; at < to; at++)
            {
                count += sales[days[at]] <= 0 ? 1 : 0;
            }

            return count / Math.Max(1, to - from);
        }

        var before = Math.Min(first, UsualDays);
        var zeros = Math.Max(ShareOfZeros(first - UsualDays, first), ShareOfZeros(first - NearDays, first));
        var evidence = (first - end) * Math.Log(((zeros * before) + 1) / (before + 1));
        var maxDays = isShop && end == days.Count ? MaxOngoingClosureDays : MaxDays;

        // If sales resume at a much lower rate, the level has fallen instead.
        return evidence >= MinEvidence && days[end - 1] + 1 - days[first] <= maxDays
            && 1 - ShareOfZeros(end, end + NearDays) >= (1 - zeros) / 2;
    }
}
