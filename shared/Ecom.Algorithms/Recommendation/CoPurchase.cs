namespace Ecom.Algorithms.Recommendation;

/// <summary>Recommends items that are bought together more often than by chance, with the counts as evidence.</summary>
/// <remarks>
/// <para>
/// Source: Linden, Smith and York, "Amazon.com recommendations", IEEE Internet Computing 2003. Only pairs with a
/// lift above 1 count.
/// </para>
/// <para>
/// Score of an item: Σ over the history of weight · cosine. Cost: fit O(Σ d²) for baskets of d items; memory items ·
/// neighbours · 12 bytes; score O(history · neighbours). Deterministic.
/// </para>
/// <para>
/// Single-item baskets affect only the item counts, and an item without partners contributes no scores.
/// </para>
/// </remarks>
public sealed class CoPurchase : IRecommender
{
    internal const string KindName = "co-purchase";

    // The stored format starts with the unit in which pairs were counted.
    private const int BasketUnit = 0;

    private readonly string[] _itemIds;
    private readonly NeighbourRows _partners;
    private readonly NeighbourRows _together;
    private readonly int[] _counts;
    private readonly int _total;

    // The rows of together are those of partners, with the counts as values.
    private CoPurchase(string[] itemIds, NeighbourRows partners, NeighbourRows together, int[] counts, int total)
    {
        _itemIds = itemIds;
        _partners = partners;
        _together = together;
        _counts = counts;
        _total = total;
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>Counts pairs.</summary>
    /// <param name="units">Baskets × items, or customers × items; the weights do not matter.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="options">Settings.</param>
    /// <param name="cancellation">Stops the fit.</param>
    public static CoPurchase Fit(
        Interactions units,
        IReadOnlyList<string> itemIds,
        CoPurchaseOptions options,
        CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MinTogether, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Neighbours, 1, nameof(options));
        var ids = Popularity.CheckedIds(itemIds, units.ItemCount);
        var byItem = units.Transpose();
        var counts = new int[ids.Length];
        for (var item = 0; item < counts.Length; item++)
        {
            counts[item] = byItem.GetItems(item).Length;
        }

        var (partners, together) = Partners(units, byItem, counts, options, cancellation);
        return new CoPurchase(ids, partners, together, counts, units.UserCount);
    }

    /// <summary>The partners of an item, best first, with the counts.</summary>
    public IReadOnlyList<CoPurchasePartner> GetPartners(int item)
    {
        var items = _partners.GetItems(item);
        var scores = _partners.GetValues(item);
        var counts = _together.GetValues(item);
        var list = new CoPurchasePartner[items.Length];
        for (var at = 0; at < list.Length; at++)
        {
            list[at] = new CoPurchasePartner(
                items[at],
                scores[at],
                new PairEvidence((int)counts[at], _counts[item], _counts[items[at]], _total));
        }

        return list;
    }

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores) => _partners.Score(history, scores);

    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions) =>
        _partners.Contributions(history, items, contributions);

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores) => Score(new[] { item }, scores);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        writer.Write(BasketUnit);
        writer.Write(_total);
        RecommenderFormat.WriteArray<int>(writer, _counts);
        _partners.Write(writer);
        _together.Write(writer);
    }

    internal static CoPurchase ReadBody(BinaryReader reader, string[] itemIds)
    {
        _ = reader.ReadInt32();
        var total = reader.ReadInt32();
        var counts = RecommenderFormat.ReadArray<int>(reader, itemIds.Length);
        var partners = NeighbourRows.Read(reader, itemIds.Length);
        return new CoPurchase(itemIds, partners, NeighbourRows.Read(reader, itemIds.Length), counts, total);
    }

    /// <summary>The partners of each item with their cosine, and the same rows with the counts as values.</summary>
    /// <param name="units">Baskets × items, or customers × items.</param>
    /// <param name="byItem">The same, transposed.</param>
    /// <param name="counts">In how many units each item is.</param>
    /// <param name="options">Settings.</param>
    /// <param name="cancellation">Stops the count.</param>
    private static (NeighbourRows Partners, NeighbourRows Together) Partners(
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
            var best = TopItems.Select([.. values], options.Neighbours, exclude: []);
            partners[item] = Array.ConvertAll(best, one => one with { Item = others[one.Item] });
            together[item] = Array.ConvertAll(partners[item], one => one with { Score = pairs[one.Item] });
            others.ForEach(other => pairs[other] = 0);
        }

        return (NeighbourRows.Create(partners), NeighbourRows.Create(together));
    }

    // Fills in the co-occurrence counts of an item's partners and returns the partners in ascending order.
    private static List<int> CountPairs(int item, Interactions units, Interactions byItem, int[] pairs)
    {
        var others = new List<int>();
        foreach (var unit in byItem.GetItems(item))
        {
            foreach (var other in units.GetItems(unit))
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

    // The cosine discounts the share of common baskets by the square root of the other item's popularity.
    private static float Value(PairEvidence pair, CoPurchaseOptions options) =>
        pair.Together < options.MinTogether || pair.Lift <= 1
            ? 0
            : (float)(pair.Together / Math.Sqrt((double)pair.WithItem * pair.WithOther));
}

/// <summary>Settings of <see cref="CoPurchase"/>.</summary>
public sealed record CoPurchaseOptions
{
    /// <summary>The minimum number of co-purchases per pair, at least 1. Default 2.</summary>
    public int MinTogether { get; init; } = 2;

    /// <summary>Partners kept for each item, at least 1. Default 100.</summary>
    public int Neighbours { get; init; } = 100;
}
