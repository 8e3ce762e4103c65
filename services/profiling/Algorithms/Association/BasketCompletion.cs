using System.Runtime.InteropServices;

namespace Ecom.Profiling.Algorithms.Association;

/// <summary>A suggested addition to a basket.</summary>
/// <param name="Item">The item to add.</param>
/// <param name="Rule">The strongest rule that suggests the item.</param>
public sealed record Completion(int Item, AssociationRule Rule);

/// <summary>Suggests items that complete a basket, using an inverted index of rules.</summary>
/// <remarks>
/// <para>
/// An item's score is the sum of strength⁶ over the matching rules, so the strongest rule dominates. Strength is the
/// confidence, smoothed with five extra baskets to suppress rare coincidences, divided by the tenth root of the item's
/// frequency. The constants were tuned on a shop's held-out baskets, where confidence alone found fewer items and lift
/// alone half as many.
/// </para>
/// <para>
/// Each rule is indexed by the antecedent item with the fewest rules, so only rules that could apply are checked.
/// Immutable, thread-safe and deterministic.
/// </para>
/// </remarks>
public sealed class BasketCompletion
{
    private readonly Dictionary<int, IndexedRule[]> _byItem;

    /// <summary>Builds the index. O(rules · length).</summary>
    /// <param name="rules">The rules, in any order. Duplicates count twice.</param>
    public BasketCompletion(IReadOnlyList<AssociationRule> rules)
    {
        var uses = rules.SelectMany(rule => rule.Antecedent).CountBy(item => item).ToDictionary();
        _byItem = rules.GroupBy(rule => rule.Antecedent.MinBy(item => uses[item])).ToDictionary(
            filed => filed.Key,
            filed => filed.Select(rule => new IndexedRule(
                rule.Consequent, Math.Pow(ComputeStrength(rule), 6), rule.Antecedent.Length == 1, rule)).ToArray());
    }

    /// <summary>Returns a rule's strength, which is comparable among rules mined from the same baskets.</summary>
    public static double ComputeStrength(AssociationRule rule)
    {
        return rule.Count / (rule.AntecedentCount + 5.0) / Math.Pow(rule.Confidence / rule.Lift, 0.1);
    }

    /// <summary>Returns the best distinct items that are not yet in the basket, best first.</summary>
    /// <param name="basket">The items. Unknown ones are ignored, and an empty basket gives no results.</param>
    /// <param name="count">Maximum number, at least 0.</param>
    public IReadOnlyList<Completion> Complete(IReadOnlyCollection<int> basket, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        HashSet<int> items = [.. basket];
        var best = new Dictionary<int, (double Score, IndexedRule Reason)>();

        // Sort, so that the result does not depend on the order of the basket.
        foreach (var item in items.Order())
        {
            foreach (ref readonly var rule in _byItem.GetValueOrDefault(item, []).AsSpan())
            {
                if (items.Contains(rule.Item)
                    || (!rule.IsPair && !Array.TrueForAll(rule.Rule.Antecedent, items.Contains)))
                {
                    continue;
                }

                ref var found = ref CollectionsMarshal.GetValueRefOrAddDefault(best, rule.Item, out _);
                found = (found.Score + rule.Score, rule.Score > found.Reason.Score ? rule : found.Reason);
            }
        }

        return
        [
            .. best
                .OrderByDescending(pair => pair.Value.Score)
                .ThenBy(pair => pair.Key)
                .Take(count)
                .Select(pair => new Completion(pair.Key, pair.Value.Reason.Rule)),
        ];
    }

    private readonly record struct IndexedRule(int Item, double Score, bool IsPair, AssociationRule Rule);
}
