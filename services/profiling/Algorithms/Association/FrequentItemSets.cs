namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Finds every set of items that is bought together often enough, with its exact count.</summary>
/// <remarks>
/// <para>Source: Zaki, "Scalable algorithms for association mining", IEEE TKDE 2000 (Eclat, depth first). For each
/// first item only its own baskets are kept, as bit sets, so the rows shrink with the first step.</para>
/// <para>Rare items come first, which keeps the search tree narrow. Cost grows with the number of item sets; each costs
/// baskets of its first item / 64 steps. Memory: 12 bytes per item set, and the bit sets of one branch per
/// thread.</para>
/// <para>Deterministic, also when the limit is hit, whatever the number of threads.</para>
/// </remarks>
public static class FrequentItemSets
{
    /// <summary>Mines item sets of length 1 and more.</summary>
    /// <param name="baskets">Items of each basket, not negative; a repetition within a basket counts once.</param>
    /// <param name="options">Thresholds.</param>
    /// <param name="cancellation">Stops the search.</param>
    public static FrequentItemSetResult Mine(
        IReadOnlyList<int[]> baskets,
        ItemSetOptions options,
        CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MinimumCount, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaximumLength, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaximumItemSets, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Threads, 1, nameof(options));

        var ranked = RankedBaskets.Build(baskets, options.MinimumCount);
        var branches = options.MaximumLength > 1 ? Search(ranked, options, cancellation) : [];
        var found = ranked.Items.Length + branches.Sum(branch => (long)branch.Nodes.Length);
        return new FrequentItemSetResult(Join(ranked, branches, (int)Math.Min(found, options.MaximumItemSets)))
        {
            BasketCount = baskets.Count,
            LimitReached = found > options.MaximumItemSets,
        };
    }

    // Branches start in order, and a branch is abandoned only if it alone exceeds the limit. The results up to the
    // limit are therefore complete, regardless of thread timing.
    private static Branch[] Search(RankedBaskets ranked, ItemSetOptions options, CancellationToken cancellation)
    {
        var branches = new Branch[ranked.Items.Length];
        var (begun, found) = (-1, (long)ranked.Items.Length);
        var threads = Math.Min(options.Threads, Math.Max(1, branches.Length));
        Parallel.For(
            0,
            threads,
            new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation },
            _ =>
            {
                var search = new BranchSearch(ranked, options, cancellation);
                while (Interlocked.Read(ref found) <= options.MaximumItemSets
                    && Interlocked.Increment(ref begun) is var first && first < branches.Length)
                {
                    branches[first] = new Branch(search.ExpandFrom(first));
                    Interlocked.Add(ref found, branches[first].Nodes.Length);
                }
            });
        return [.. branches.TakeWhile(branch => branch.Nodes is not null)];
    }

    private static ItemSetTree Join(RankedBaskets ranked, Branch[] branches, int count)
    {
        var nodes = new ItemSetNode[count];
        var used = Math.Min(count, ranked.Items.Length);
        for (var rank = 0; rank < used; rank++)
        {
            nodes[rank] = new ItemSetNode(-1, ranked.Items[rank], ranked.GetRows(rank).Length);
        }

        for (var first = 0; first < branches.Length && used < count; first++)
        {
            var offset = used;
            foreach (var node in branches[first].Nodes.AsSpan(0, Math.Min(branches[first].Nodes.Length, count - used)))
            {
                nodes[used++] = node with { Parent = node.Parent < 0 ? first : offset + node.Parent };
            }
        }

        return new ItemSetTree(nodes);
    }

    // The sets of two or more items with the same rarest item, which parent -1 denotes.
    private readonly record struct Branch(ItemSetNode[] Nodes);
}
