using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Recommendation;

/// <summary>A recommender for histories with several kinds of behaviour, such as purchases and views.</summary>
/// <remarks>
/// <para>
/// History entry <c>kind · items + item</c> denotes that item in that kind of behaviour; items of the first kind are
/// recommended. Each kind has a weight, and 0 ignores it. The inner model has either one column per item, in which the
/// kinds are summed, or one per item and kind, as in collective factorisation (Singh and Gordon, "Relational learning
/// via collective matrix factorization", KDD 2008) and cross-occurrence. The latter learns separately what views and
/// purchases predict, including for the same item.
/// </para>
/// <para>
/// Cost: that of the inner model plus O(history). Deterministic.
/// </para>
/// </remarks>
public sealed class BehaviourModel : IRecommender
{
    internal const string KindName = "behaviours";

    private readonly IRecommender _inner;
    private readonly string[] _itemIds;
    private readonly float[] _weights;

    /// <summary>Wraps a model.</summary>
    /// <param name="inner">A model with one column per item, or one per item and kind.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="weights">The weight of one event of each kind, at least 0.</param>
    /// <exception cref="ArgumentException">The model knows another number of items, or a weight is below 0.</exception>
    public BehaviourModel(IRecommender inner, IReadOnlyList<string> itemIds, IReadOnlyList<float> weights)
    {
        ArgumentNullException.ThrowIfNull(inner);
        ArgumentNullException.ThrowIfNull(itemIds);
        ArgumentNullException.ThrowIfNull(weights);
        if (inner.ItemIds.Count != itemIds.Count && inner.ItemIds.Count != itemIds.Count * weights.Count)
        {
            throw new ArgumentException(
                $"A model of {inner.ItemIds.Count} columns for {weights.Count} kinds of {itemIds.Count} items.",
                nameof(inner));
        }

        if (weights.Count == 0 || weights.Any(weight => !(float.IsFinite(weight) && weight >= 0)))
        {
            throw new ArgumentException("Each kind needs a weight of at least 0.", nameof(weights));
        }

        _inner = inner;
        _itemIds = [.. itemIds];
        _weights = [.. weights];
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    private bool HasSeparateColumns => _inner.ItemIds.Count > _itemIds.Length;

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        var read = Read(history);
        var own = History.FromDistinct(CollectionsMarshal.AsSpan(read.Items), CollectionsMarshal.AsSpan(read.Weights));
        if (!HasSeparateColumns)
        {
            _inner.Score(own, scores);
            return;
        }

        var all = new float[_inner.ItemIds.Count];
        _inner.Score(own, all);
        all.AsSpan(0, _itemIds.Length).CopyTo(scores);
    }

    /// <inheritdoc/>
    public void ScoreMany(HistorySet histories, ReadOnlySpan<int> users, Span<float> scores)
    {
        ArgumentNullException.ThrowIfNull(histories);
        var (items, weights, starts) = (new List<int>(), new List<float>(), new int[users.Length + 1]);
        for (var at = 0; at < users.Length; at++)
        {
            var read = Read(histories.Get(users[at]));
            items.AddRange(read.Items);
            weights.AddRange(read.Weights);
            starts[at + 1] = items.Count;
        }

        var own = HistorySet.FromRows(starts, [.. items], [.. weights]);
        int[] rows = [.. Enumerable.Range(0, users.Length)];
        if (!HasSeparateColumns)
        {
            _inner.ScoreMany(own, rows, scores);
            return;
        }

        var (n, columns) = (_itemIds.Length, _inner.ItemIds.Count);
        var all = new float[users.Length * columns];
        _inner.ScoreMany(own, rows, all);
        for (var at = 0; at < users.Length; at++)
        {
            all.AsSpan(at * columns, n).CopyTo(scores.Slice(at * n, n));
        }
    }

    /// <inheritdoc/>
    /// <remarks>If the inner model sums the kinds, an item's contribution is split among them by weight.</remarks>
    public void Contributions(History history, int item, Span<float> contributions) =>
        BatchContributions(history, [item], contributions);

    /// <inheritdoc/>
    public void BatchContributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        var read = Read(history);
        var parts = new float[items.Length * read.Items.Count];
        _inner.BatchContributions(
            History.FromDistinct(CollectionsMarshal.AsSpan(read.Items), CollectionsMarshal.AsSpan(read.Weights)),
            items,
            parts);
        for (var row = 0; row < items.Length; row++)
        {
            for (var at = 0; at < history.Length; at++)
            {
                var (kind, place) = (history.Items[at] / Math.Max(1, _itemIds.Length), read.Places[at]);
                contributions[(row * history.Length) + at] = place < 0
                    ? 0
                    : parts[(row * read.Items.Count) + place] * history.Weights[at] * _weights[kind]
                        / read.Weights[place];
            }
        }
    }

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores)
    {
        var all = new float[_inner.ItemIds.Count];
        _inner.Similar(item, all);
        all.AsSpan(0, _itemIds.Length).CopyTo(scores);
    }

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        RecommenderFormat.WriteArray<float>(writer, _weights);
        writer.Write(HasSeparateColumns);
        writer.Write(_inner.Kind);
        _inner.WriteBody(writer);
    }

    internal static BehaviourModel ReadBody(BinaryReader reader, string[] itemIds)
    {
        var kinds = reader.ReadInt32();
        if (kinds is < 1 or > 100)
        {
            throw new InvalidDataException($"A model of {kinds} kinds of behaviour.");
        }

        var weights = new float[kinds];
        for (var kind = 0; kind < kinds; kind++)
        {
            weights[kind] = reader.ReadSingle();
        }

        var ids = reader.ReadBoolean() ? ColumnIds(itemIds, kinds) : itemIds;
        return new BehaviourModel(RecommenderFormat.ReadBody(reader.ReadString(), reader, ids), itemIds, weights);
    }

    /// <summary>The ids of the columns of a model that keeps kinds apart.</summary>
    internal static string[] ColumnIds(IReadOnlyList<string> itemIds, int kinds) =>
        [.. Enumerable.Repeat(itemIds, kinds).SelectMany(ids => ids)];

    // Builds the inner model's history and maps each entry to its position there, or to -1 if its kind has no weight.
    private (List<int> Items, List<float> Weights, int[] Places) Read(History history)
    {
        history.Validate(_itemIds.Length * _weights.Length);
        var (items, weights, places) = (new List<int>(), new List<float>(), new int[history.Length]);
        var known = new Dictionary<int, int>(history.Length);
        for (var at = 0; at < history.Length; at++)
        {
            var (kind, item) = Math.DivRem(history.Items[at], _itemIds.Length);
            places[at] = -1;
            if (_weights[kind] == 0)
            {
                continue;
            }

            ref var place = ref CollectionsMarshal.GetValueRefOrAddDefault(
                known, HasSeparateColumns ? history.Items[at] : item, out var isKnown);
            if (!isKnown)
            {
                place = items.Count;
                items.Add(HasSeparateColumns ? history.Items[at] : item);
                weights.Add(0);
            }

            weights[place] += history.Weights[at] * _weights[kind];
            places[at] = place;
        }

        return (items, weights, places);
    }
}
