namespace Ecom.Algorithms.Association;

/// <summary>One case of things that may go together: a basket twice, or a basket and what came after it.</summary>
/// <param name="Left">Items that are the reason, numbered from 0; a repetition counts once.</param>
/// <param name="Right">Items that may follow.</param>
public readonly record struct PairCase(int[] Left, int[] Right);

/// <summary>Settings of <see cref="PairRules.Find"/>.</summary>
public sealed record PairRuleOptions
{
    /// <summary>Cases that a pair must be in, at least 1. Default 2: once may be chance.</summary>
    public int MinimumCount { get; init; } = 2;

    /// <summary>Rules kept for each item on the left, at least 1. Default 20.</summary>
    public int PerItem { get; init; } = 20;

    /// <summary>Whether an item may be followed by itself. Default no.</summary>
    public bool WithItself { get; init; }
}

/// <summary>What <see cref="PairRules.Find"/> found.</summary>
/// <param name="Rules">By ascending left item, each item's strongest first.</param>
/// <param name="Tried">Pairs that were met: a p value times this number holds for all of them at once.</param>
public sealed record PairRuleResult(IReadOnlyList<AssociationRule> Rules, long Tried);

/// <summary>The best rules of one item on either side for every item, however rarely it is bought.</summary>
/// <remarks>
/// <see cref="FrequentItemSets"/> says nothing of most products of a shop, which few buy. Cost: Σ left · right of the
/// cases. A case of more than 1,000 items on a side is a stock list rather than a choice, and counts for nothing.
/// Deterministic.
/// </remarks>
public static class PairRules
{
    private const int LongestCase = 1_000;

    /// <summary>Counts pairs and keeps the strongest.</summary>
    /// <param name="cases">What is counted.</param>
    /// <param name="options">Thresholds.</param>
    /// <param name="cancellation">Stops the search.</param>
    public static PairRuleResult Find(
        IEnumerable<PairCase> cases, PairRuleOptions options, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(cases);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MinimumCount, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.PerItem, 1, nameof(options));

        PairCase[] counted =
        [
            .. cases.Where(one => one.Left.Length <= LongestCase && one.Right.Length <= LongestCase)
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
            var met = CountRight(counted, own, together);
            tried += met.Count;
            rules.AddRange(met
                .Where(other => together[other] >= options.MinimumCount && (other != item || options.WithItself))
                .Select(other => RuleOf(item, other, together[other], own.Count, right[other], counted.Length))
                .OrderByDescending(BasketCompletion.StrengthOf)
                .ThenBy(rule => rule.Consequent)
                .Take(options.PerItem));
            met.ForEach(other => together[other] = 0);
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
        var met = new List<int>();
        foreach (var at in own)
        {
            foreach (var other in cases[at].Right)
            {
                if (together[other]++ == 0)
                {
                    met.Add(other);
                }
            }
        }

        return met;
    }

    private static AssociationRule RuleOf(int item, int other, int both, int left, int right, int cases) => new()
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
