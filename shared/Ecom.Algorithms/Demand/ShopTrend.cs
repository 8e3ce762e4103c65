using Ecom.Algorithms.Seasons;
using MathNet.Numerics.Statistics;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>The growth and the season of a whole shop, from any daily total such as its units or its orders.</summary>
public sealed class ShopTrend
{
    private const int ComparedMonths = 6;
    private const int MinComparisons = 3;
    private const double MaxYearlyFactor = 2;

    // Without a year to compare with, a rise may be a season, so it is not continued for long.
    private const int YoungGrowthDays = 56;

    private Trust? _trust;

    private ShopTrend(DailyDemand total, int end)
    {
        var sales = new KnownSales(total, end);
        var season = total.FindSeason(sales.Days, SeasonEvidence.None, pool: "");
        var (changes, isYearly) = CompareMonths(sales, season.Repeated);

        // Growth counts as far as the comparisons agree on its direction.
        var median = changes.Length < MinComparisons ? 0 : changes.Median();
        var agreement = median == 0 ? 0 : (2.0 * changes.Count(change => change * median > 0) / changes.Length) - 1;
        var growth = Math.Max(0, agreement) * Math.Clamp(median, -Math.Log(MaxYearlyFactor), Math.Log(MaxYearlyFactor));
        var own = new ShopWeeks(
            sales.Weeks, ShopWeeks.FindExcess(sales.Weeks, total.OrderSize), growth, isYearly ? Year : YoungGrowthDays);
        (YearlyGrowth, Estimate) = (isYearly ? Math.Exp(median) : null, new DemandEstimate(sales, season, own));
        var levels = Estimate.Repeated;
        Weeks = own with
        {
            Sizes = GetSizes(sales, season.Repeated, own, levels.Level),
            Usual = levels.Level > 0 ? (levels.Near / levels.Level, levels.Far / levels.Level) : (1, 1),
        };
    }

    /// <summary>
    /// The factor between the last half year and the same months a year before, or null without them.
    /// </summary>
    public double? YearlyGrowth { get; }

    /// <summary>The recent rate of the total, and the causes that may move it.</summary>
    public DemandEstimate Estimate { get; }

    /// <summary>How far those causes came true in the past of this total.</summary>
    public Trust Trust => _trust ?? Trust.ForShop;

    internal ShopWeeks Weeks { get; }

    /// <summary>The trends as they were on past dates, four weeks apart, each with its number of known days.</summary>
    internal IReadOnlyList<(int End, ShopTrend Trend)> Past { get; private set; } = [];

    /// <summary>Estimates the trend, and checks it on the shop's last two years.</summary>
    public static ShopTrend Fit(DailyDemand total)
    {
        const int Dates = 26;
        var length = total.Days.Length;
        var trend = new ShopTrend(total, length)
        {
            Past =
            [
                .. Enumerable.Range(1, Dates).Select(ago => length - (ago * Month)).Where(end => end >= Month)
                    .Select(end => (end, new ShopTrend(total, end))),
            ],
        };
        trend._trust = TrustCheck.Learn(
            Trust.ForShop,
            [.. trend.Past.Select(past =>
                (length - past.End, TrustCheck.GetOutcomes(past.Trend.Estimate, total, past.End).ToList()))]);
        return trend;
    }

    // Returns yearly log changes: of each recent month since the year before, or else between all recent months.
    private static (double[] Changes, bool IsYearly) CompareMonths(KnownSales sales, YearlySeason? season)
    {
        const int MonthsInYear = 13;
        double GetLevel(int ago) =>
            sales.Days.Total(sales.Days.Length - ((ago + 1) * Month), sales.Days.Length - (ago * Month)) is
                { Exposure: >= Month / 2 } month
                ? Math.Log((month.Units + sales.Dispersion) / month.Exposure)
                : double.NaN;
        double GetAdjusted(int ago) => GetLevel(ago) - Math.Log(Enumerable.Range(1 + (ago * Month), Month)
            .Average(days => season?.On(sales.First.AddDays(sales.Days.Length - days)) ?? 1));

        var months = Enumerable.Range(0, ComparedMonths);
        double[] yearly =
            [.. months.Select(ago => GetLevel(ago) - GetLevel(ago + MonthsInYear)).Where(double.IsFinite)];
        var recent =
            from later in months
            from earlier in months
            where earlier > later && sales.Days.Length >= (MinComparisons + 1) * Month
            select (GetAdjusted(later) - GetAdjusted(earlier)) * MonthsInYear / (earlier - later);
        return yearly.Length >= MinComparisons ? (yearly, true) : ([.. recent.Where(double.IsFinite)], false);
    }

    private static double[] GetSizes(KnownSales sales, YearlySeason? season, ShopWeeks own, double level)
    {
        const int Around = 2;
        const double PriorUnits = 5;
        Tally[] weeks =
        [
            .. sales.Weeks.Select((week, ago) => default(Tally).Plus(
                week with { Exposure = level * sales.GetExposure(ago, season) }, ShopWeeks.GetWeight(own.Excess[ago]))),
        ];
        return [.. weeks.Select((_, ago) =>
            weeks.Total(ago - Around, ago + Around + 1).Plus(new(PriorUnits, PriorUnits)).Rate)];
    }
}
