using System.Runtime.CompilerServices;

namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Baskets reduced to their frequent items, which are numbered from rarest to most frequent.</summary>
internal sealed class RankedBaskets
{
    // Ranks of basket b: _ranks[_baskets[b].._baskets[b + 1]], ascending. Baskets with rank r likewise in _rows.
    private readonly int[] _ranks;
    private readonly int[] _baskets;
    private readonly int[] _rows;
    private readonly int[] _starts;

    private RankedBaskets(int[] items, int[] ranks, int[] baskets, int[] rows, int[] starts) =>
        (Items, _ranks, _baskets, _rows, _starts) = (items, ranks, baskets, rows, starts);

    /// <summary>The frequent items; the position is the rank.</summary>
    public int[] Items { get; }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static RankedBaskets Build(IReadOnlyList<int[]> baskets, int minimumCount)
    {
        var (slots, ends, slotOf, counts) = Distinct(baskets);
        var (order, frequent) = Frequent(slotOf, counts, minimumCount);
        var (items, starts, rankOf) = (new int[frequent], new int[frequent + 1], new int[slotOf.Count]);
        Array.Fill(rankOf, -1);
        for (var rank = 0; rank < frequent; rank++)
        {
            items[rank] = (int)order[rank];
            rankOf[slotOf[items[rank]]] = rank;
            starts[rank + 1] = starts[rank] + (int)(order[rank] >> 32);
        }

        var (ranks, rows, next) = (new int[starts[^1]], new int[starts[^1]], (int[])starts.Clone());
        var (used, from) = (0, 0);
        for (var row = 0; row < baskets.Count; row++)
        {
            var start = used;
            for (var at = from; at < ends[row + 1]; at++)
            {
                var rank = rankOf[slots[at]];
                if (rank >= 0)
                {
                    ranks[used++] = rank;
                    rows[next[rank]++] = row;
                }
            }

            (from, ends[row + 1]) = (ends[row + 1], used);
            Array.Sort(ranks, start, used - start);
        }

        return new RankedBaskets(items, ranks, ends, rows, starts);
    }

    /// <summary>The baskets that hold the item of a rank.</summary>
    public ReadOnlySpan<int> GetRows(int rank) => _rows.AsSpan(_starts[rank].._starts[rank + 1]);

    /// <summary>The ranks of a basket that follow <paramref name="rank"/>, which the basket holds; ascending.</summary>
    public ReadOnlySpan<int> After(int row, int rank)
    {
        var basket = _ranks.AsSpan(_baskets[row].._baskets[row + 1]);
        return basket[(basket.BinarySearch(rank) + 1)..];
    }

    // Returns the frequent items from rarest to most frequent, and their number.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static (long[] Order, int Count) Frequent(Dictionary<int, int> slotOf, int[] counts, int minimumCount)
    {
        // Count and item are packed into one number, because sorting primitives needs no JIT compilation.
        var (order, frequent) = (new long[slotOf.Count], 0);
        foreach (var (item, slot) in slotOf)
        {
            if (counts[slot] >= minimumCount)
            {
                order[frequent++] = ((long)counts[slot] << 32) | (uint)item;
            }
        }

        Array.Sort(order, 0, frequent);
        return (order, frequent);
    }

    // Returns each basket's distinct items as slots, the basket end offsets, and each item's slot and basket count.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static (int[] Slots, int[] Ends, Dictionary<int, int> SlotOf, int[] Counts) Distinct(
        IReadOnlyList<int[]> baskets)
    {
        var (total, ends) = (0, new int[baskets.Count + 1]);
        for (var row = 0; row < baskets.Count; row++)
        {
            total = checked(total + baskets[row].Length);
        }

        var (slots, used) = (new int[total], 0);
        var (slotOf, counts, lastRow) = (new Dictionary<int, int>(), new int[1_024], new int[1_024]);
        for (var row = 0; row < baskets.Count; row++)
        {
            foreach (var item in baskets[row])
            {
                if (!slotOf.TryGetValue(item, out var slot))
                {
                    ArgumentOutOfRangeException.ThrowIfNegative(item, nameof(baskets));
                    slot = slotOf.Count;
                    slotOf.Add(item, slot);
                    if (slot == counts.Length)
                    {
                        Array.Resize(ref counts, 2 * slot);
                        Array.Resize(ref lastRow, 2 * slot);
                    }
                }

                // Rows are numbered from 1, because 0 means not seen yet.
                if (lastRow[slot] != row + 1)
                {
                    lastRow[slot] = row + 1;
                    counts[slot]++;
                    slots[used++] = slot;
                }
            }

            ends[row + 1] = used;
        }

        return (slots, ends, slotOf, counts);
    }
}
