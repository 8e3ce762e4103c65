using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Seasons;

/// <summary>What the past years of a product, a category or a shop say about its season.</summary>
/// <remarks>
/// Each of the last three years votes for each date, and the middle vote counts. So what happened in one year only is
/// no season. The season of the category or shop takes the place of a missing year.
/// </remarks>
/// <param name="Repeated">The part that has repeated, or null if there is none.</param>
/// <param name="SeenOnce">The whole pattern of the only year, or null if there are more years or none.</param>
public sealed record SeasonEvidence(YearlySeason? Repeated, YearlySeason? SeenOnce)
{
    /// <summary>The days of history that count as a year. An export seldom has sales on its very first day.</summary>
    public const int MinDays = Year - YearPattern.MissingDays;

    private const int MaxYears = 3;

    // Fewer orders show no season of their own.
    private const double MinOrders = 20;
    private const double MinSwing = 0.01;

    // The agreement that is assumed between a shop's first Christmas and its next.
    private const double ChristmasAgreement = 0.8;

    /// <summary>No season.</summary>
    public static SeasonEvidence None { get; } = new(null, null);

    /// <summary>Returns the season of some sales, which is this one unless they differ from it.</summary>
    /// <param name="first">The shop's first day.</param>
    /// <param name="days">The sales of each day since then.</param>
    /// <param name="pool">The category of the sales, an empty string for the shop, or null for a product.</param>
    public SeasonEvidence Refine(DateOnly first, Tally[] days, string? pool = null)
    {
        if (days.Length < MinDays || days.Total().Units is var units && units < MinOrders)
        {
            return this;
        }

        var dispersion = days.EstimateDispersion();
        var inherited = SeenOnce ?? Repeated;
        MovingDate[] dates = [.. MovingDate.Find(first, days, dispersion).Union(inherited?.Dates ?? [])];
        var history = new YearPattern.History(first, days, dispersion, dates, inherited);
        YearPattern[] years =
        [
            .. Enumerable.Range(1, MaxYears).Select(ago => YearPattern.Find(history, ago))
                .TakeWhile(year => year is not null).OfType<YearPattern>(),
        ];
        if (units < MinOrders * dispersion || !years.Any(year => year.Differs))
        {
            return this;
        }

        var (start, votes) = (first.AddDays(days.Length), Array.ConvertAll(years, year => year.Smooth()));
        var wider = YearPattern.GetValues(start, Repeated);
        if (votes is [var only])
        {
            return new(
                Create(Confirm(only, wider, start, dates), Repeated?.Agreement ?? ChristmasAgreement),
                Create(only, GetForeshadowed(days)));
        }

        double[] middle = votes is [_, _, var third]
            ? [.. third.Select((vote, at) => GetMiddle(votes[0][at], votes[1][at], vote))]
            : [.. wider.Select((vote, at) => Combine(votes[0][at], votes[1][at], vote))];
        return new(Create(middle, years[0].Compare(years[1])), null);

        YearlySeason? Create(double[] pattern, double agreement) => pattern.Max() - pattern.Min() < MinSwing ? null
            : new(start, pattern, dates)
            {
                Pool = pool,
                HistoryDays = Math.Min(days.Length, years.Length * Year),
                IsAssumed = years is [{ IsFirstSeason: true }],
                Agreement = agreement,
            };
    }

    // The share of the last year's movement that the months before that year had already shown.
    private static double GetForeshadowed(Tally[] days)
    {
        var (mean, moved, missed) = (days.Total(days.Length - Year).Rate, 0.0, 0.0);
        for (var end = days.Length; end - Month >= days.Length - Year; end -= Week)
        {
            var (last, before) = (days.Total(end - Month, end), days.Total(end - Year - Month, end - Year));
            moved += last.IsObserved ? Math.Pow(last.Rate - mean, 2) : 0;
            missed += last.IsObserved ? Math.Pow(last.Rate - (before.IsObserved ? before.Rate : mean), 2) : 0;
        }

        return moved > missed ? 1 - (missed / moved) : 0;
    }

    // One year counts where a wider season confirms it. Christmas and Easter are known to come again.
    private static double[] Confirm(double[] year, double[] wider, DateOnly start, MovingDate[] dates)
    {
        bool[] festive =
        [
            .. year.Select((_, at) => start.AddDays(at - YearPattern.LeadDays))
                .Select(day => YearPattern.IsFestive(day) || MovingDate.IsNear(dates, day.DayNumber)),
        ];
        var usual = year.Where((_, at) => !festive[at]).Average();
        return [.. year.Select((own, at) => Math.Max(festive[at] ? own : 0, GetMiddle(own, wider[at], usual)))];
    }

    // The middle vote is always the weaker of two years. So their mean counts, as far as the weaker one bears it out.
    private static double Combine(double one, double two, double wider)
    {
        const double MaxStretch = 1.5;
        var middle = GetMiddle(one, two, wider);
        return GetMiddle(middle, (one + two) / 2, double.Lerp(wider, middle, MaxStretch));
    }

    private static double GetMiddle(double one, double two, double three) =>
        Math.Max(Math.Min(one, two), Math.Min(Math.Max(one, two), three));
}
