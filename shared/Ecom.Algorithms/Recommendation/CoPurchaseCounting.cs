namespace Ecom.Algorithms.Recommendation;

/// <summary>Counts which items are taken together, and keeps the best partners of each.</summary>
internal static class CoPurchaseCounting
{
    /// <summary>The partners of each item with their measure, and the same rows with the counts as values.</summary>
    /// <param name="units">Baskets × items, or customers × items.</param>
    /// <param name="byItem">The same, transposed.</param>
    /// <param name="counts">In how many units each item is.</param>
    /// <param name="options">Settings.</param>
    /// <param name="cancellation">Stops the count.</param>
    public static (NeighbourRows Partners, NeighbourRows Together) Partners(
        Interactions units,
        Interactions byItem,
        int[] counts,
        CoPurchaseOptions options,
        CancellationToken cancellation)
    {
        var partners = new ScoredItem[counts.Length][];
        var together = new ScoredItem[counts.Length][];
        var pairs = new int[counts.Length];
        for (var item = 0; item < counts.Length; item++)
        {
            cancellation.ThrowIfCancellationRequested();
            var others = CountPairs(item, units, byItem, pairs);
            var values = others.ConvertAll(other => Value(
                new PairEvidence(pairs[other], counts[item], counts[other], units.UserCount), options));
            var best = TopItems.Select([.. values], options.Neighbours, floor: 0, exclude: []);
            partners[item] = Array.ConvertAll(best, one => one with { Item = others[one.Item] });
            together[item] = Array.ConvertAll(partners[item], one => one with { Score = pairs[one.Item] });
            others.ForEach(other => pairs[other] = 0);
        }

        return (NeighbourRows.Of(partners), NeighbourRows.Of(together));
    }

    // Fills the counts of an item's partners and answers who they are, ascending.
    private static List<int> CountPairs(int item, Interactions units, Interactions byItem, int[] pairs)
    {
        var others = new List<int>();
        foreach (var unit in byItem.ItemsOf(item))
        {
            foreach (var other in units.ItemsOf(unit))
            {
                if (other != item && pairs[other]++ == 0)
                {
                    others.Add(other);
                }
            }
        }

        others.Sort();
        return others;
    }

    private static float Value(PairEvidence pair, CoPurchaseOptions options)
    {
        if (pair.Together < options.LeastTogether || pair.Lift <= 1)
        {
            return 0;
        }

        return (float)(options.Measure switch
        {
            CoPurchaseMeasure.Confidence => pair.Confidence,
            CoPurchaseMeasure.Cosine => pair.Together / Math.Sqrt((double)pair.WithItem * pair.WithOther),
            _ => pair.LogLikelihoodRatio,
        });
    }
}
