using static Ecom.Algorithms.Seasons.GrowthEstimator;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>The levels that a product had in the last year, to which its distant forecast returns.</summary>
/// <remarks>
/// The season, prices and growth are divided out, so that sharp peaks and moving dates stay where the season has them.
/// </remarks>
public sealed class LastYear
{
    private const double MaxWeight = 0.8;
    private const double TransitionDays = 45;
    private const int NearbyDays = 17;

    // The year's mean is worth this many orders in the level of any five weeks.
    private const double PriorOrders = 10;

    // A shorter pause is taken for a stock-out. A longer one may be an off-season.
    private const int MinPauseDays = 56;

    // Any level may return by this many of the shop's usual changes of level.
    private const double UsualChanges = 8;
    private const double MaxUsualReturn = 3;

    // The daily level that stands for none, so that a recovery from it has a size.
    private const double MinLevel = 0.001;

    // A product that has missed this many orders has stopped at once instead of fading.
    private const double MinMissedOrders = 14;
    private const int MaxStopDays = 16 * Week;
    private const double ChanceOfResuming = 0.5;

    private readonly double[] _levels;
    private readonly double _maxReturn;
    private readonly double _resumed;

    private LastYear(double[] levels, double maxReturn, double resumed) =>
        (_levels, _maxReturn, _resumed) = (levels, maxReturn, resumed);

    /// <param name="sales">Each past day of the calendar.</param>
    /// <param name="traffic">The shop's order lines on the same days.</param>
    /// <param name="factor">Returns the multiplier of the season and of growth on one of those days.</param>
    /// <param name="levelVariance">The squared relative change of levels in a usual month, or 0 if unknown.</param>
    /// <returns>Null without a year of sales.</returns>
    public static LastYear? Find(Tally[] sales, Tally[] traffic, Func<int, double> factor, double levelVariance)
    {
        ArgumentNullException.ThrowIfNull(sales);
        if (sales.Length < YearDays || sales.Length - sales.GetSpan().From < SeasonCalendar.MinDays)
        {
            return null;
        }

        var known = WithoutGaps(sales, traffic);
        var (days, noise) = (known.Given(factor), known.InBlocks(Week).EstimateDispersion());
        var year = days[^YearDays..];
        if (year.Total().Units <= 0)
        {
            return null;
        }

        var prior = new Tally(PriorOrders * noise, PriorOrders * noise / year.Total().Rate);
        var usualReturn = Math.Min(MaxUsualReturn, 1 + (UsualChanges * Math.Sqrt(levelVariance)));
        return new(
            [.. year.Select((_, day) => year.Total(day - NearbyDays, day + NearbyDays + 1).Plus(prior).Rate)],
            Math.Max(GetLargestRecovery(days.InBlocks(Week), noise), usualReturn),
            GetResumedLevel(days, noise));
    }

    /// <summary>Moves the level of a coming day towards that of a year before.</summary>
    /// <param name="level">The level that recent sales suggest.</param>
    /// <param name="day">The day, counted from the first of the forecast.</param>
    /// <param name="distance">The days since the blend began.</param>
    internal double Blend(double level, int day, int distance)
    {
        var max = Math.Max(_resumed, (_maxReturn * (level + MinLevel)) - MinLevel);
        var reachable = Math.Max(level / _maxReturn, Math.Min(max, _levels[day % YearDays]));
        return double.Lerp(level, reachable, MaxWeight * (1 - Math.Exp(-distance / TransitionDays)));
    }

    // A sudden stop is as likely a stock-out that nobody reported as the end of the product.
    private static double GetResumedLevel(Tally[] days, double noise)
    {
        var end = Array.FindLastIndex(days, day => day.Units > 0) + 1;
        var (level, pause) = (days.Total(end - MinPauseDays, end).Rate, days.Length - end);
        return pause <= MaxStopDays && level * pause / noise >= MinMissedOrders ? ChanceOfResuming * level : 0;
    }

    // A launch, a single peak or a decline does not repeat. A level that has come back from a low may do so again.
    private static double GetLargestRecovery(Tally[] weeks, double noise)
    {
        double[] levels =
        [
            .. Steps.Find(weeks, noise).Segments.Select(part => weeks.Total(part.From, part.To))
                .Where(part => part.IsObserved).Select(part => part.Rate + MinLevel),
        ];
        return Enumerable.Range(1, Math.Max(0, levels.Length - 2))
            .Select(low => Math.Min(levels[..low].Max(), levels[(low + 1)..].Max()) / levels[low])
            .DefaultIfEmpty(1).Max();
    }

    // Nothing is known of a probable stock-out, or of weeks in which the whole shop sold nothing.
    private static Tally[] WithoutGaps(Tally[] sales, Tally[] traffic)
    {
        var known = OffSeasons.Resolve(sales, hadOneSeason: false);
        int[] sold = [.. Enumerable.Range(0, sales.Length).Where(day => sales[day].Units > 0), sales.Length];
        foreach (var (last, next) in sold.Zip(sold.Skip(1)).Where(pause => pause.Second - pause.First > MinPauseDays))
        {
            for (var day = last + 1; day < next; day++)
            {
                known[day] = traffic.Total(day - Week, day + Week).Units > 0 ? sales[day] : known[day];
            }
        }

        return known;
    }
}
