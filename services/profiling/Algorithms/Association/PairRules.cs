namespace Ecom.Profiling.Algorithms.Association;

/// <summary>
/// One observation for pair mining: the same basket on both sides, or a basket and the purchases that followed.
/// </summary>
/// <param name="Left">The antecedent items, numbered from 0. Duplicates count once.</param>
/// <param name="Right">Items that may follow.</param>
public readonly record struct PairCase(int[] Left, int[] Right);

/// <summary>Settings of <see cref="PairRules.Find"/>.</summary>
public sealed record PairRuleOptions
{
    /// <summary>
    /// The minimum number of cases per pair, at least 1. Default 2, because one may be a coincidence.
    /// </summary>
    public int MinimumCount { get; init; } = 2;

    /// <summary>Rules kept for each item on the left, at least 1. Default 20.</summary>
    public int PerItem { get; init; } = 20;

    /// <summary>Whether an item may be followed by itself. Default no.</summary>
    public bool WithItself { get; init; }
}

/// <summary>The result of <see cref="PairRules.Find"/>.</summary>
/// <param name="Rules">By ascending left item, each item's strongest first.</param>
/// <param name="Tried">The number of pairs tested, which is the Bonferroni factor for their p-values.</param>
public sealed record PairRuleResult(IReadOnlyList<AssociationRule> Rules, long Tried);

/// <summary>Finds the best single-item rules for every item, including rarely bought ones.</summary>
/// <remarks>
/// This complements <see cref="FrequentItemSets"/>, which misses the long tail of products. Cost: Σ left · right over
/// the cases. Cases with more than 1,000 items on a side are ignored as bulk lists. Deterministic.
/// </remarks>
public static class PairRules
{
    private const int MaxCaseLength = 1_000;

    /// <summary>Counts pairs and keeps the strongest.</summary>
    /// <param name="cases">The cases to count.</param>
    /// <param name="options">Thresholds.</param>
    /// <param name="cancellation">Stops the search.</param>
    public static PairRuleResult Find(
        IEnumerable<PairCase> cases, PairRuleOptions options, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MinimumCount, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.PerItem, 1, nameof(options));

        PairCase[] counted =
        [
            .. cases.Where(one => one.Left.Length <= MaxCaseLength && one.Right.Length <= MaxCaseLength)
                .Select(Distinct),
        ];
        var items = 1 + counted.SelectMany(one => one.Left.Concat(one.Right)).DefaultIfEmpty(-1).Max();
        var (byItem, right) = ByItem(counted, items);
        var (rules, tried) = (new List<AssociationRule>(), 0L);
        var together = new int[items];
        for (var item = 0; item < items; item++)
        {
            cancellation.ThrowIfCancellationRequested();
            var own = byItem[item] ?? [];
            var seen = CountRight(counted, own, together);
            tried += seen.Count;
            rules.AddRange(seen
                .Where(other => together[other] >= options.MinimumCount && (other != item || options.WithItself))
                .Select(other => CreateRule(item, other, together[other], own.Count, right[other], counted.Length))
                .OrderByDescending(BasketCompletion.ComputeStrength)
                .ThenBy(rule => rule.Consequent)
                .Take(options.PerItem));
            seen.ForEach(other => together[other] = 0);
        }

        return new PairRuleResult(rules, tried);
    }

    private static PairCase Distinct(PairCase one)
    {
        int[] left = [.. one.Left.Distinct()];
        return new PairCase(left, ReferenceEquals(one.Left, one.Right) ? left : [.. one.Right.Distinct()]);
    }

    // For each item the cases that have it on the left, and how many have it on the right.
    private static (List<int>[] Left, int[] Right) ByItem(PairCase[] counted, int items)
    {
        var (byItem, right) = (new List<int>[items], new int[items]);
        for (var at = 0; at < counted.Length; at++)
        {
            foreach (var item in counted[at].Left)
            {
                (byItem[item] ??= []).Add(at);
            }

            foreach (var item in counted[at].Right)
            {
                right[item]++;
            }
        }

        return (byItem, right);
    }

    private static List<int> CountRight(PairCase[] cases, List<int> own, int[] together)
    {
        var seen = new List<int>();
        foreach (var at in own)
        {
            foreach (var other in cases[at].Right)
            {
                if (together[other]++ == 0)
                {
                    seen.Add(other);
                }
            }
        }

        return seen;
    }

    private static AssociationRule CreateRule(int item, int other, int both, int left, int right, int cases) => new()
    {
        Antecedent = [item],
        Consequent = other,
        Count = both,
        AntecedentCount = left,
        Support = (double)both / cases,
        Confidence = (double)both / left,
        Lift = (double)both / left * cases / right,
    };
}
