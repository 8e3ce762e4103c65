using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>The mean of the recent weeks, in which the latest count most.</summary>
public static class RecentRate
{
    /// <summary>The days of the plain rule.</summary>
    internal const double PlainDays = 56;

    private const double HalfLifeDays = 10;

    /// <summary>Returns the units a day in the last eight weeks that have exposure. This is the plain rule.</summary>
    public static double GetPlain(Tally[] days)
    {
        var (sum, age) = (default(Tally), 0.0);
        foreach (var week in days.GetWeeks())
        {
            (sum, age) =
                (sum.Plus(week, Math.Clamp((PlainDays - age) / Week, 0, 1)), age + Math.Min(Week, week.Exposure));
        }

        return sum.Rate;
    }

    /// <summary>Returns the weight of a week where the latest count most.</summary>
    public static double GetWeight(double age) => double.Exp2(-age / HalfLifeDays);
}
