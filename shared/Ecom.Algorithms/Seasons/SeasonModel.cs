using Ecom.Algorithms.Forecasting;

namespace Ecom.Algorithms.Seasons;

/// <summary>The yearly seasons of a shop and its categories. It is immutable, and holds nothing per product.</summary>
public sealed class SeasonModel
{
    /// <summary>The name of the pool of all products.</summary>
    public const string Shop = "";

    /// <summary>The name of the pools of products that sell at the same time of year. No category has it.</summary>
    public const string Similar = "/";

    private const double SimilarShare = 0.9;

    private readonly Dictionary<string, SeasonPrior> _priors;

    internal SeasonModel(SeasonCalendar calendar, Dictionary<string, SeasonPrior> priors) =>
        (Calendar, _priors) = (calendar, priors);

    /// <summary>The days of the shop.</summary>
    public SeasonCalendar Calendar { get; }

    /// <summary>The season of the shop's order lines, or null if they have none.</summary>
    internal YearlySeason? Traffic { get; init; }

    internal Dictionary<SeasonKind, YearlySeason?> Kinds { get; init; } = [];

    /// <summary>Returns a product's season, or null if it has none.</summary>
    /// <param name="sales">Each past day of the calendar. A new product has no exposure.</param>
    /// <param name="categories">Its categories, the widest first.</param>
    public YearlySeason? Find(Tally[] sales, IReadOnlyList<string> categories)
    {
        ArgumentNullException.ThrowIfNull(sales);
        var hadOneSeason = OffSeasons.HadOneSeason(sales);
        var days = OffSeasons.Resolve(sales, hadOneSeason);
        var year = hadOneSeason ? OffSeasons.Complete(days) : days;
        var prior = _priors[categories.LastOrDefault(_priors.ContainsKey, Shop)];
        var similar = SeasonKind.Find(Calendar, year) is { } kind ? Kinds.GetValueOrDefault(kind) : null;
        var season = (similar is null ? prior : prior.With(similar, SimilarShare)).Choose(Calendar, days);
        if (!SeasonShape.Explains(Calendar, days, season))
        {
            season = SeasonShape.Fit(Calendar, year, season, isPool: false) ?? season;
        }

        return season is null ? null : Wake(season, year) with { IsAssumed = hadOneSeason };
    }

    /// <summary>Removes a product's season, if any, from its demand, and the shop's from the order lines.</summary>
    /// <param name="history">The demand.</param>
    /// <param name="days">Its days.</param>
    /// <param name="isEstimate">Whether the value at a position was filled in for a stock-out.</param>
    /// <param name="season">The product's season.</param>
    public AdjustedDemand Adjust(
        DemandHistory history, DateOnly[] days, Func<int, bool> isEstimate, YearlySeason? season)
    {
        const double MinTraffic = 0.1;
        ArgumentNullException.ThrowIfNull(history);
        history = history with
        {
            IsSeasonallyAdjusted = true,
            Shop = [.. history.Shop.Zip(days, (lines, day) => lines / Math.Max(MinTraffic, Traffic?.On(day) ?? 1))],
        };
        return season is null || days is []
            ? new(history, days, season)
            : AdjustedDemand.From(history, days, isEstimate, season, Calendar.Origin);
    }

    // A product that sells steadily in what was its off-season has started early, or has been brought back.
    private static YearlySeason Wake(YearlySeason season, Tally[] days)
    {
        const int RecentDays = 10;
        const int AwakeDays = 56;
        var (recent, yearAgo) = (days.Length - RecentDays, days.Length - Tallies.Year);
        var level = days.Given(day => season.Index[day]).Total(0, recent).Rate;
        var sellsSteadily = days[recent..].Count(day => day.Units > 0) >= RecentDays / 2;
        bool SoldAYearAgo() => season.MovingDates.Count > 0
            ? days.Total(yearAgo - 45, yearAgo).Units > 1 || days.Total(yearAgo, yearAgo + 35).Units > 1
            : days.Total(yearAgo - 21, yearAgo).Units > 1;
        if (!sellsSteadily || level <= 0 || SoldAYearAgo() || !OffSeasons.Exist(days))
        {
            return season;
        }

        var floor = (float)(days.Total(recent).Rate / level);
        return season with
        {
            Index =
            [
                .. season.Index.Select((index, day) =>
                    day >= recent && day < days.Length + AwakeDays ? Math.Max(index, floor) : index),
            ],
        };
    }
}
