using System.Collections;

namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Items that are bought together.</summary>
/// <param name="Items">Distinct items, ascending.</param>
/// <param name="Count">Baskets that hold all of them.</param>
public sealed record ItemSet(int[] Items, int Count);

/// <summary>An item set stored as its parent set plus one item, in 12 bytes.</summary>
/// <param name="Parent">Position of the set without the item; -1 if there is no other item.</param>
/// <param name="Item">The item.</param>
/// <param name="Count">Baskets that hold the whole set.</param>
internal readonly record struct ItemSetNode(int Parent, int Item, int Count);

/// <summary>A tree of item sets that are materialised on access. A parent precedes its children.</summary>
internal sealed class ItemSetTree(ItemSetNode[] nodes) : IReadOnlyList<ItemSet>
{
    public ItemSetNode[] Nodes { get; } = nodes;

    public int Count => Nodes.Length;

    public ItemSet this[int index]
    {
        get
        {
            var items = new List<int>();
            for (var at = index; at >= 0; at = Nodes[at].Parent)
            {
                items.Add(Nodes[at].Item);
            }

            items.Sort();
            return new ItemSet([.. items], Nodes[index].Count);
        }
    }

    public IEnumerator<ItemSet> GetEnumerator() => Enumerable.Range(0, Count).Select(at => this[at]).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}

/// <summary>The result of <see cref="FrequentItemSets.Mine"/>.</summary>
public sealed record FrequentItemSetResult
{
    internal FrequentItemSetResult(ItemSetTree tree) => Tree = tree;

    /// <summary>The item sets, single items first; every subset of a set is among them unless the limit was
    /// hit.</summary>
    public IReadOnlyList<ItemSet> ItemSets => Tree;

    /// <summary>All baskets, empty ones included.</summary>
    public required int BasketCount { get; init; }

    /// <summary>The search ended early: there are more item sets than were allowed. Raise the support.</summary>
    public required bool LimitReached { get; init; }

    internal ItemSetTree Tree { get; }
}

/// <summary>Settings of <see cref="FrequentItemSets.Mine"/>.</summary>
public sealed record ItemSetOptions
{
    /// <summary>Baskets that an item set must be in, at least 1.</summary>
    public required int MinimumCount { get; init; }

    /// <summary>Items in a set, at least 1. Default unlimited.</summary>
    public int MaximumLength { get; init; } = int.MaxValue;

    /// <summary>Item sets after which the search ends with <see cref="FrequentItemSetResult.LimitReached"/>. Default
    /// 1,000,000.</summary>
    public int MaximumItemSets { get; init; } = 1_000_000;

    /// <summary>The number of threads, at least 1. It does not affect the result. Default: all cores.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>The smallest count that is at least <paramref name="share"/> of the baskets; never less than
    /// 1.</summary>
    /// <param name="share">Relative support in [0, 1].</param>
    /// <param name="basketCount">Number of baskets.</param>
    public static int SupportToCount(double share, int basketCount)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(share);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(share, 1);

        // The tolerance keeps 0.1 × 30 = 3.0000000000000004 at 3.
        return Math.Max(1, (int)Math.Ceiling((share * basketCount) - 1e-9));
    }
}
