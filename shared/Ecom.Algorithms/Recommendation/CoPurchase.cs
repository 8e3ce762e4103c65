namespace Ecom.Algorithms.Recommendation;

/// <summary>"Also bought": items that are taken together more often than by chance, with the counts as
/// evidence.</summary>
/// <remarks>
/// <para>Sources: Linden, Smith and York, "Amazon.com recommendations", IEEE Internet Computing 2003; log-likelihood
/// ratio after Dunning 1993. Only pairs with a lift above 1 count.</para>
/// <para>Score of an item: Σ over the history of weight · measure. Cost: fit O(Σ d²) for baskets of d items; memory
/// items · neighbours · 12 bytes; score O(history · neighbours). Deterministic.</para>
/// <para>Degenerate cases: baskets of one item teach nothing beyond counts; an item without partners says
/// nothing.</para>
/// </remarks>
public sealed class CoPurchase : IRecommender
{
    internal const string KindName = "co-purchase";

    private readonly string[] _itemIds;
    private readonly NeighbourRows _partners;
    private readonly NeighbourRows _together;
    private readonly int[] _counts;
    private readonly int _total;

    // The rows of together are those of partners, with the counts as values.
    private CoPurchase(
        string[] itemIds, PurchaseUnit unit, NeighbourRows partners, NeighbourRows together, int[] counts, int total)
    {
        _itemIds = itemIds;
        Unit = unit;
        _partners = partners;
        _together = together;
        _counts = counts;
        _total = total;
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>What the counts are of.</summary>
    public PurchaseUnit Unit { get; }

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
        ArgumentNullException.ThrowIfNull(units);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.LeastTogether, 1, nameof(options));
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Neighbours, 1, nameof(options));
        var ids = Popularity.CheckedIds(itemIds, units.ItemCount);
        var byItem = units.Transpose();
        var counts = new int[ids.Length];
        for (var item = 0; item < counts.Length; item++)
        {
            counts[item] = byItem.ItemsOf(item).Length;
        }

        var (partners, together) = CoPurchaseCounting.Partners(units, byItem, counts, options, cancellation);
        return new CoPurchase(ids, options.Unit, partners, together, counts, units.UserCount);
    }

    /// <summary>The counts of a pair, or null when the second is not a partner of the first.</summary>
    /// <param name="item">The item that is the reason.</param>
    /// <param name="other">The item that is proposed.</param>
    public PairEvidence? Evidence(int item, int other)
    {
        var together = (int)_together.Value(item, other);
        return together == 0 ? null : new PairEvidence(together, _counts[item], _counts[other], _total);
    }

    /// <summary>The partners of an item, best first, with the counts.</summary>
    public IReadOnlyList<CoPurchasePartner> PartnersOf(int item)
    {
        var items = _partners.ItemsOf(item);
        var scores = _partners.ValuesOf(item);
        var counts = _together.ValuesOf(item);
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
    public void Score(History history, Span<float> scores)
    {
        history.Check(_itemIds.Length);
        scores.Clear();
        for (var at = 0; at < history.Length; at++)
        {
            _partners.AddTo(scores, history.Items[at], history.Weights[at]);
        }
    }

    /// <inheritdoc/>
    public void Contributions(History history, int item, Span<float> contributions)
    {
        for (var at = 0; at < history.Length; at++)
        {
            contributions[at] = history.Weights[at] * _partners.Value(history.Items[at], item);
        }
    }

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores) => Score(new[] { item }, scores);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Write((int)Unit);
        writer.Write(_total);
        RecommenderFormat.WriteArray<int>(writer, _counts);
        _partners.Write(writer);
        _together.Write(writer);
    }

    internal static CoPurchase ReadBody(BinaryReader reader, string[] itemIds)
    {
        var unit = (PurchaseUnit)reader.ReadInt32();
        var total = reader.ReadInt32();
        var counts = RecommenderFormat.ReadArray<int>(reader, itemIds.Length);
        var partners = NeighbourRows.Read(reader, itemIds.Length);
        return new CoPurchase(
            itemIds, unit, partners, NeighbourRows.Read(reader, itemIds.Length), counts, total);
    }
}
