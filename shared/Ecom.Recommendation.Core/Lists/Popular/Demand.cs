namespace Ecom.Recommendation.Lists.Popular;

/// <summary>Ranks groups by the visitors who wanted them on each of the last days.</summary>
/// <param name="groups">The demand of the most wanted groups.</param>
internal sealed class Demand(IReadOnlyList<GroupDemand> groups)
{
    /// <summary>The weights of a buyer and of a visitor who adds to the cart, where a viewer weighs 1.</summary>
    public const int OrderWeight = 20, CartWeight = 5;

    /// <summary>The days of a trend, and of the whole period that it is found in.</summary>
    public const int WeekDays = 7, TrendDays = 28;

    /// <summary>The number of groups that are considered.</summary>
    public const int MaxGroups = 5_000;

    // Seven days touch two calendar weeks, so one visitor can count twice.
    private const int MinTrendVisitors = 3;

    private const int TestDays = 14;
    private const int TestLength = 20;

    // A shorter half-life makes the list less steady, so it must be clearly better.
    private const double MinGain = 1.01;

    private static readonly double[] _halfLives = [14, 7, 3, 1, 0.5];

    /// <summary>Returns the groups with the most demand in the given days, where older days count less.</summary>
    public ListItem[] GetPopular(int days, int count)
    {
        var fading = GetFading(LearnHalfLife(days), skippedDays: 0, days);
        return TakeBest(groups.Select(group => new ListItem(group.ProductId, group.Sum(fading))), count);
    }

    /// <summary>
    /// Returns the groups whose last week exceeds what the three weeks before and the shop's growth lead one to expect,
    /// by two standard deviations of a Poisson count. Without earlier demand, nothing is trending.
    /// </summary>
    public ListItem[] GetTrending(int count)
    {
        var lastWeek = GetFading(double.PositiveInfinity, skippedDays: 0, WeekDays);
        var before = GetFading(double.PositiveInfinity, skippedDays: WeekDays, TrendDays);
        var growth = groups.Sum(group => group.Sum(lastWeek)) / groups.Sum(group => group.Sum(before));
        var trending =
            from one in groups
            let expected = one.Sum(before) * growth
            let visitorWeight = one.Sum(lastWeek) / one.WeekVisitors

            // Both periods vary by chance, in steps of one visitor. The rest is a floor for rare products.
            let variance = (visitorWeight * ((expected * (1 + growth)) + visitorWeight)) + OrderWeight
            let deviations = (one.Sum(lastWeek) - expected) / MathF.Sqrt(variance)
            where one.WeekVisitors >= MinTrendVisitors && deviations >= 2
            select new ListItem(one.ProductId, deviations);
        return TakeBest(trending, count);
    }

    /// <summary>Returns the half-life in days whose lists would have met the most demand on recent days.</summary>
    public double LearnHalfLife(int days)
    {
        var best = (HalfLife: _halfLives[0], Met: 0f);
        foreach (var halfLife in _halfLives)
        {
            var met = Enumerable.Range(0, TestDays).Sum(age => GetDemandMet(GetFading(halfLife, age + 1, days), age));
            best = met > best.Met * MinGain ? (halfLife, met) : best;
        }

        return best.HalfLife;
    }

    /// <summary>Returns the items with the highest scores above 0. Equal scores are ordered by id.</summary>
    public static ListItem[] TakeBest(IEnumerable<ListItem> items, int count) =>
    [
        .. items.Where(item => item.Score > 0)
            .OrderByDescending(item => item.Score).ThenBy(item => item.ProductId, StringComparer.Ordinal).Take(count),
    ];

    private float GetDemandMet(double[] fading, int age) =>
        groups.Select(group => (Score: group.Sum(fading), Group: group)).Where(one => one.Score > 0)
            .OrderByDescending(one => one.Score).Take(TestLength).Sum(best => best.Group.GetWeight(age));

    // The factor of a day by its age.
    private static double[] GetFading(double halfLife, int skippedDays, int days) =>
        [.. Enumerable.Range(-skippedDays, days).Select(age => age < 0 ? 0 : Math.Pow(2, -age / halfLife))];
}

/// <summary>The weighted visitors of a group on the days on which it had any.</summary>
internal sealed record GroupDemand
{
    public required string ProductId { get; init; }

    /// <summary>The days before the shop's newest event.</summary>
    public required int[] Ages { get; init; }

    public required float[] Weights { get; init; }

    /// <summary>The last week's viewers, buyers or visitors who added it to the cart, whichever are most.</summary>
    public required long WeekVisitors { get; init; }

    public float GetWeight(int age) => Array.IndexOf(Ages, age) is var at and >= 0 ? Weights[at] : 0;

    public float Sum(double[] factorByAge)
    {
        var sum = 0.0;
        for (var at = 0; at < Ages.Length; at++)
        {
            sum += Ages[at] < factorByAge.Length ? factorByAge[Ages[at]] * Weights[at] : 0;
        }

        return (float)sum;
    }
}
