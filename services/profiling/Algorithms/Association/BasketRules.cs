namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Settings of <see cref="BasketRules.Learn"/>.</summary>
public sealed record BasketRuleOptions
{
    /// <summary>
    /// The minimum number of baskets per item set, at least 1. It is raised until the limits are met. Default 5.
    /// </summary>
    public int MinimumCount { get; init; } = 5;

    /// <summary>Confidence that an exact rule must have. Default 0.2.</summary>
    public double MinimumConfidence { get; init; } = 0.2;

    /// <summary>The maximum number of items on both sides together. Default unlimited.</summary>
    public int MaximumLength { get; init; } = int.MaxValue;

    /// <summary>The maximum number of item sets. Default 200,000.</summary>
    public int MaximumItemSets { get; init; } = 200_000;

    /// <summary>The maximum number of exact rules, each of which slows basket completion. Default 50,000.</summary>
    public int MaximumRules { get; init; } = 50_000;

    /// <summary>
    /// The maximum number of additional pair rules, divided evenly among the items; 0 disables them. Default 100,000.
    /// </summary>
    public int MaximumPairs { get; init; } = 100_000;
}

/// <summary>The association rules mined from a shop's baskets.</summary>
public sealed record BasketRules
{
    private const int MaxPerItem = 20;

    /// <summary>Rules of frequent sets, best first.</summary>
    public required IReadOnlyList<AssociationRule> Exact { get; init; }

    /// <summary>The pairs that are too rare or too weak for an exact rule. They cover rarely bought products.</summary>
    public required IReadOnlyList<AssociationRule> Pairs { get; init; }

    /// <summary>The number of exact rules tested, which is the Bonferroni factor for their p-values.</summary>
    public required long Tried { get; init; }

    /// <summary>The Bonferroni factor for <see cref="Pairs"/>.</summary>
    public required long PairsTried { get; init; }

    /// <summary>The minimum basket count that was used.</summary>
    public required int MinimumCount { get; init; }

    /// <summary>Learns rules with thresholds that fit the shop.</summary>
    /// <param name="baskets">Items of each basket, numbered from 0.</param>
    /// <param name="options">Settings.</param>
    /// <param name="cancellation">Stops the search.</param>
    public static BasketRules Learn(
        IReadOnlyList<int[]> baskets, BasketRuleOptions options, CancellationToken cancellation = default)
    {
        var settings = new ItemSetOptions
        {
            MinimumCount = options.MinimumCount,
            MaximumLength = options.MaximumLength,
            MaximumItemSets = options.MaximumItemSets,
        };
        var mined = FrequentItemSets.Mine(baskets, settings, cancellation);
        while (settings.MinimumCount < baskets.Count && ExceedsLimits(mined, options))
        {
            // Double the count while it is below a thousandth of the baskets, so that large shops need few passes.
            var (minCount, leap) = (settings.MinimumCount, settings.MinimumCount < baskets.Count / 1_000);
            settings = settings with { MinimumCount = leap ? 2 * minCount : minCount + ((minCount + 3) / 4) };
            mined = FrequentItemSets.Mine(baskets, settings, cancellation);
        }

        var exact = AssociationRules.Derive(mined, options.MinimumConfidence);
        var known = exact.Where(rule => rule.Antecedent.Length == 1)
            .Select(rule => (rule.Antecedent[0], rule.Consequent)).ToHashSet();
        var pairs = options.MaximumPairs == 0
            ? new PairRuleResult([], 0)
            : PairRules.Find(
                baskets.Select(basket => new PairCase(basket, basket)),
                new PairRuleOptions { PerItem = PairsPerItem(options.MaximumPairs, baskets) },
                cancellation);
        return new BasketRules
        {
            Exact = exact,
            Pairs = [.. pairs.Rules.Where(rule => !known.Contains((rule.Antecedent[0], rule.Consequent)))],
            Tried = AssociationRules.CountCandidates(mined),
            PairsTried = pairs.Tried,
            MinimumCount = settings.MinimumCount,
        };
    }

    private static bool ExceedsLimits(FrequentItemSetResult mined, BasketRuleOptions options) =>
        mined.LimitReached
        || AssociationRules.Enumerate(mined, options.MinimumConfidence).Skip(options.MaximumRules).Any();

    private static int PairsPerItem(int max, IReadOnlyList<int[]> baskets) => Math.Clamp(
        max / Math.Max(1, baskets.SelectMany(basket => basket).Distinct().Count()), 1, MaxPerItem);
}
