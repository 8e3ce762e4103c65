using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>Tells a product's off-season from a stock-out and from the end of its life.</summary>
public static class OffSeasons
{
    private const int Quarter = 92;
    private const int HalfYear = 180;
    private const int MinSellingDays = 7;

    // A pause is no chance if it should have had this many days with sales.
    private const int MinMissedDays = 10;

    // The share of a season's sales that may come outside it.
    private const double StrayShare = 0.02;

    // A product has died once it has missed this share of its last season.
    private const double MaxMissedShare = 0.6;

    /// <summary>Returns whether a product that no longer sells is expected back with its season.</summary>
    /// <param name="days">Each day since the shop's first sale.</param>
    public static bool IsDormant(Tally[] days)
    {
        var end = Array.FindLastIndex(days, Sold) + 1;
        var lastPause = end - Year + (2 * Month);
        var hasReturned = days.Total(0, lastPause).Units > 0
            && days.Total(lastPause, lastPause + Quarter).Units <= StrayShare * days.Total(end - Year).Units
            && days[lastPause..].Count(Sold) >= MinSellingDays;
        return HadOneSeason(days) || (hasReturned && !HasMissedSeason(days, end));
    }

    // Whether a product sold for one short period, and may return a year after it.
    private static bool HadOneSeason(Tally[] days)
    {
        var (first, sellingDays) = (Array.FindIndex(days, Sold), days.Count(Sold));
        if (sellingDays < MinSellingDays)
        {
            return false;
        }

        var (end, stray) = (days.Length, StrayShare * days.Total().Units);
        while ((stray -= days[end - 1].Units) >= 0)
        {
            end--;
        }

        // What sold when the history began may have sold for years. What is sold out may still be in demand.
        var (length, pause) = (end - first, days.Length - end);
        var isSoldOut = 2 * days[end..].Count(day => day.IsObserved) < pause;
        return length <= (first < 2 * Week ? Quarter : HalfYear)
            && pause >= (isSoldOut ? HalfYear : Quarter)
            && sellingDays * pause >= 2 * MinMissedDays * length
            && 4 * days[end..].Count(Sold) < sellingDays
            && !HasMissedSeason(days, end);
    }

    private static bool Sold(Tally day) => day.Units > 0;

    private static bool HasMissedSeason(Tally[] days, int end) =>
        Enumerable.Range(end, days.Length - end).Where(day => day >= Year && days[day].IsObserved)
            .Sum(day => days[day - Year].Units) > MaxMissedShare * days.Total(end - Year, end).Units;
}
