using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>The sales that are known on the day of a forecast.</summary>
internal sealed class KnownSales
{
    /// <param name="demand">All sales.</param>
    /// <param name="end">The number of days that are known.</param>
    public KnownSales(DailyDemand demand, int end)
    {
        (First, Days) = (demand.First, demand.GetKnown(end));
        Weeks = Days.GetWeeks();
        Dispersion = Days.EstimateDispersion();
    }

    public DateOnly First { get; }

    public Tally[] Days { get; }

    /// <summary>The last 52 weeks, the latest first.</summary>
    public Tally[] Weeks { get; }

    /// <summary>The variance per unit, which is at least 1.</summary>
    public double Dispersion { get; }

    /// <summary>Returns the ordinary days that a week is worth in a season.</summary>
    public double GetExposure(int ago, YearlySeason? season)
    {
        var (exposure, end) = (0.0, Days.Length - (ago * Week));
        for (var day = Math.Max(0, end - Week); day < end; day++)
        {
            exposure += Days[day].Exposure * (season?.On(First.DayNumber + day) ?? 1);
        }

        return exposure;
    }

    /// <summary>Returns the part of the shop's yearly log growth that these sales do not contradict.</summary>
    public double Confirm(double growth)
    {
        // The shop's growth is worth this many orders in each half year.
        const double PriorOrders = 30;
        var (now, before) =
            (Days.Total(Days.Length - (Year / 2)), Days.Total(Days.Length - (3 * Year / 2), Days.Length - Year));
        var prior = PriorOrders * Dispersion;
        var own = before.Exposure < 2 * Month || !now.IsObserved ? growth
            : Math.Log((now.Units + (prior * Math.Exp(growth))) / ((before.Rate * now.Exposure) + prior));
        return Math.Clamp(own, Math.Min(0, growth), Math.Max(0, growth));
    }

    /// <summary>Returns 1 for sales that vary as chance does, and 0 for sales that are the same every day.</summary>
    public double GetRandomness()
    {
        const int MinDays = 3;
        var (count, sum, squares) = (0, 0.0, 0.0);
        for (var day = Days.Length - 1; day >= 0 && count < Month; day--)
        {
            var rate = Days[day].Rate;
            (count, sum, squares) = (count + (Days[day].IsObserved ? 1 : 0), sum + rate, squares + (rate * rate));
        }

        // The variance of a month is uncertain, so half of that of chance counts in full.
        return count < MinDays || sum <= 0 ? 1 : Math.Clamp(2 * ((squares / sum) - (sum / count)), 0, 1);
    }
}
