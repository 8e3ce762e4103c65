using Ecom.Algorithms.Forecasting;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>A product's demand without its yearly season.</summary>
/// <param name="History">The demand, at the height of its latest weeks and without the weeks of an off-season.</param>
/// <param name="Days">The days of the history.</param>
/// <param name="Season">The season, or null if there is none.</param>
/// <param name="Scale">The season's index in the latest weeks.</param>
public sealed record AdjustedDemand(
    DemandHistory History, DateOnly[] Days, YearlySeason? Season = null, double Scale = 1)
{
    private const double OffSeasonIndex = 0.2;
    private const double MinLaunchIndex = 0.6;
    private const int Fortnight = 14;
    private const int RecentDays = 56;
    private const double PriorUnits = 5;

    private double YearlyGrowth { get; init; } = 1;

    private DateOnly Origin { get; init; }

    /// <summary>Returns the multiplier that puts the season and growth back into a forecast of the history.</summary>
    public double FactorOn(DateOnly day) => (Season?.On(day) / Scale ?? 1) * GetTrend(day);

    /// <summary>Brings all days to the size that the shop has at the origin.</summary>
    /// <param name="yearly">The factor by which demand grows in a year.</param>
    /// <param name="origin">The last complete day.</param>
    public AdjustedDemand WithoutGrowth(double yearly, DateOnly origin)
    {
        var grown = this with { YearlyGrowth = yearly, Origin = origin };
        var trend = Array.ConvertAll(Days, grown.GetTrend);
        double[] shop = [.. History.Shop.Zip(trend, (lines, factor) => lines / factor)];
        return grown with { History = History.Without(trend) with { Shop = shop } };
    }

    /// <summary>Divides a season out of a history of at least one day.</summary>
    internal static AdjustedDemand From(
        DemandHistory history, DateOnly[] days, Func<int, bool> isEstimate, YearlySeason season, DateOnly origin)
    {
        // Estimates for stock-outs ignore the season, so they are made again.
        double[] Observed(IEnumerable<double> values) =>
            [.. values.Select((value, day) => day > 0 && isEstimate(day) ? 0 : value)];
        history = history with { Units = Observed(history.Units), Orders = Observed(history.Orders) };

        // A new product may start earlier than those that its season comes from.
        var least = days.Length < RecentDays ? Math.Min(MinLaunchIndex, OffSeasonIndex * season.Index.Max()) : 0;
        var index = Observed(days.Select(day => Math.Max(least, season.On(day))));
        var minIndex = OffSeasonIndex * Math.Min(1, index.Average());
        var lastPause = Enumerable.Range(0, Year).Select(ago => origin.AddDays(-ago)).FirstOrDefault(
            day => season.On(day) < minIndex && season.On(day.AddDays(-Week)) < minIndex
                && season.On(day.AddDays(-3 * Week)) < minIndex);
        Flatten(history.Units, index, days.Count(day => day <= lastPause));

        // Whole weeks are left out, so that weekdays stay aligned.
        minIndex = Math.Min(minIndex, index.Average() / 2);
        int[] kept =
        [
            .. Enumerable.Range(0, days.Length).Reverse().Chunk(Week)
                .Where(week => week.Average(day => index[day]) >= minIndex).SelectMany(week => week).Reverse(),
        ];
        T[] Keep<T>(T[] values) => values.Length == 0 ? values : Array.ConvertAll(kept, day => values[day]);
        var floor = Keep(index).Average() / 2;
        var scale = Keep(index).TakeLast(RecentDays).Average(one => Math.Max(one, floor));
        var inSeason = history with
        {
            Units = TopUp(Keep(history.Units), Keep(index), floor),
            Orders = TopUp(Keep(history.Orders), Keep(index), floor),
            Shop = Keep(history.Shop),
            Offers = Keep(history.Offers),
            Factors = Keep(history.Factors),
        };
        var factors = Array.ConvertAll(kept, day => Math.Max(index[day], floor) / scale);
        return new(inSeason.Without(factors), Keep(days), season, scale);
    }

    private double GetTrend(DateOnly day) => Math.Pow(YearlyGrowth, (day.DayNumber - Origin.DayNumber) / (double)Year);

    // Only the total of a finished season predicts the next. Its ups and downs, such as an early end, join the index.
    private static void Flatten(double[] units, double[] index, int end)
    {
        Tally[] days = [.. units.Take(end).Zip(index, (sold, exposure) => new Tally(sold, exposure))];
        var last = Array.FindLastIndex(days, day => day.Units > 0);
        var rate = days.Total(end - Year, last + Week).Rate;
        for (var day = 0; day < end && rate > 0; day++)
        {
            var near = days.Total(day - Fortnight, day + Fortnight + 1);
            index[day] *= day >= last + Week ? 0 : (near.Units + PriorUnits) / ((near.Exposure * rate) + PriorUnits);
        }
    }

    // Dividing by a small index would magnify chance. The missing exposure is filled at the rate of the weeks around.
    private static double[] TopUp(double[] units, double[] index, double floor)
    {
        Tally[] days = [.. units.Zip(index, (sold, exposure) => new Tally(sold, exposure))];
        return
        [
            .. units.Select((sold, day) => index[day] >= floor ? sold
                : sold + ((floor - index[day]) * days.Total(day - RecentDays, day + RecentDays).Rate)),
        ];
    }
}
