namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Rules with one item on the right, derived from frequent item sets.</summary>
/// <remarks>
/// Source: Agrawal and Srikant, "Fast algorithms for mining association rules", VLDB 1994. O(item sets · length).
/// Counts are exact. If the search was cut by its limit, a rule whose left side was not reached is left out.
/// </remarks>
public static class AssociationRules
{
    private const int Unknown = -2;

    /// <summary>Returns the rules with a minimum confidence, ordered by confidence, lift, count and items.</summary>
    /// <param name="mined">Item sets with their counts.</param>
    /// <param name="minimumConfidence">In [0, 1].</param>
    public static IReadOnlyList<AssociationRule> Derive(FrequentItemSetResult mined, double minimumConfidence)
    {
        var rules = Enumerate(mined, minimumConfidence).ToList();
        rules.Sort(BestFirst);
        return rules;
    }

    /// <summary>Lazily enumerates the rules with a minimum confidence.</summary>
    /// <param name="mined">Item sets with their counts.</param>
    /// <param name="minimumConfidence">In [0, 1].</param>
    public static IEnumerable<AssociationRule> Enumerate(FrequentItemSetResult mined, double minimumConfidence)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(minimumConfidence);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(minimumConfidence, 1);
        return Iterate(mined.Tree.Nodes, mined.BasketCount, minimumConfidence);
    }

    /// <summary>Returns the number of candidate rules, regardless of confidence.</summary>
    public static long CountCandidates(FrequentItemSetResult mined)
    {
        var (nodes, lengths, tried) = (mined.Tree.Nodes, new int[mined.Tree.Count], 0L);
        for (var at = 0; at < nodes.Length; at++)
        {
            lengths[at] = nodes[at].Parent < 0 ? 1 : lengths[nodes[at].Parent] + 1;
            tried += lengths[at] > 1 ? lengths[at] : 0;
        }

        return tried;
    }

    // subsets[at][j] is the position of the set without its j-th item: the parent's subset and the set's last item.
    private static IEnumerable<AssociationRule> Iterate(ItemSetNode[] nodes, int baskets, double minimumConfidence)
    {
        var places = new Dictionary<(int Parent, int Item), int>(nodes.Length);
        for (var at = 0; at < nodes.Length; at++)
        {
            places.Add((nodes[at].Parent, nodes[at].Item), at);
        }

        var subsets = new int[nodes.Length][];
        for (var at = 0; at < nodes.Length; at++)
        {
            var node = nodes[at];
            var parent = node.Parent < 0 ? [] : subsets[node.Parent];
            var own = subsets[at] = new int[parent.Length + 1];
            for (var without = 0; without < parent.Length; without++)
            {
                own[without] = places.GetValueOrDefault((parent[without], node.Item), Unknown);
            }

            own[^1] = node.Parent;
            for (var without = 0; without < own.Length && own.Length > 1; without++)
            {
                if (own[without] >= 0 && (double)node.Count / nodes[own[without]].Count is var confidence
                    && confidence >= minimumConfidence)
                {
                    var items = GetItems(nodes, at, own.Length);
                    var right = nodes[places[(-1, items[without])]].Count;
                    yield return new AssociationRule
                    {
                        Antecedent = Without(items, without),
                        Consequent = items[without],
                        Count = node.Count,
                        AntecedentCount = nodes[own[without]].Count,
                        Support = (double)node.Count / baskets,
                        Confidence = confidence,
                        Lift = confidence * baskets / right,
                    };
                }
            }
        }
    }

    // Returns the items in search order.
    private static int[] GetItems(ItemSetNode[] nodes, int at, int length)
    {
        var items = new int[length];
        for (; at >= 0; at = nodes[at].Parent)
        {
            items[--length] = nodes[at].Item;
        }

        return items;
    }

    private static int[] Without(int[] items, int one)
    {
        int[] others = [.. items.AsSpan(0, one), .. items.AsSpan(one + 1)];
        Array.Sort(others);
        return others;
    }

    private static int BestFirst(AssociationRule x, AssociationRule y)
    {
        var order = y.Confidence.CompareTo(x.Confidence);
        order = order != 0 ? order : y.Lift.CompareTo(x.Lift);
        order = order != 0 ? order : y.Count.CompareTo(x.Count);
        order = order != 0 ? order : x.Consequent.CompareTo(y.Consequent);
        return order != 0 ? order : x.Antecedent.AsSpan().SequenceCompareTo(y.Antecedent);
    }
}

/// <summary>
/// A rule stating that baskets with the antecedent (left side) tend to contain the consequent (right side).
/// </summary>
public sealed record AssociationRule
{
    /// <summary>The left side: distinct items, ascending, at least one.</summary>
    public required int[] Antecedent { get; init; }

    /// <summary>The item on the right side.</summary>
    public required int Consequent { get; init; }

    /// <summary>Baskets that hold both sides.</summary>
    public required int Count { get; init; }

    /// <summary>Baskets that hold the left side: "in 212 of 480 baskets".</summary>
    public required int AntecedentCount { get; init; }

    /// <summary>Share of all baskets that hold both sides, in (0, 1].</summary>
    public required double Support { get; init; }

    /// <summary>Share of the baskets with the left side that hold the right side too, in (0, 1].</summary>
    public required double Confidence { get; init; }

    /// <summary>
    /// The confidence divided by the share of all baskets that contain the right side; 1 means independence.
    /// </summary>
    public required double Lift { get; init; }

    /// <summary>
    /// How many times more often the rule would be wrong if its sides were independent; 1 means independence and
    /// infinity means that it is never wrong.
    /// </summary>
    /// <remarks>Source: Brin et al., "Dynamic itemset counting", SIGMOD 1997.</remarks>
    public double Conviction =>
        Confidence < 1 ? (1 - (Confidence / Lift)) / (1 - Confidence) : double.PositiveInfinity;

    /// <summary>Returns the probability of at least this many shared baskets if the sides were independent.</summary>
    /// <remarks>One-sided Fisher's exact test. Apply a multiple-testing correction when testing many rules.</remarks>
    public double PValue()
    {
        var baskets = (int)Math.Round(Count / Support);
        return ExactTest.AtLeast(Count, AntecedentCount, (int)Math.Round(Confidence / Lift * baskets), baskets);
    }
}
