namespace Ecom.Algorithms.Recommendation;

/// <summary>
/// Recommends items with a similar brand, category, price band and name. It also covers items without interactions.
/// </summary>
/// <remarks>
/// <para>
/// Source: Salton and Buckley, "Term-weighting approaches in automatic text retrieval", 1988; content-based profiles
/// after Pazzani and Billsus, 2007.
/// </para>
/// <para>
/// An item is the unit-length vector of its attributes' weight · idf. The score of item j is Σ weight · cosine(h, j)
/// over the history, so contributions are exact.
/// </para>
/// <para>
/// Cost: fit O(entries); memory 16 bytes per entry; score O(history attributes · items that share one). Deterministic.
/// </para>
/// <para>
/// An item without attributes is similar to none, and an attribute shared by all items has no effect.
/// </para>
/// </remarks>
public sealed class ContentSimilarity : IRecommender
{
    /// <summary>The name of the method.</summary>
    public const string KindName = "content";

    private readonly string[] _itemIds;

    // Items × attributes, rows of length 1 or 0, and the same by attribute.
    private readonly Interactions _vectors;
    private readonly Interactions _byAttribute;

    private ContentSimilarity(string[] itemIds, Interactions vectors)
    {
        _itemIds = itemIds;
        _vectors = vectors;
        _byAttribute = vectors.Transpose();
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>Builds the IDF-weighted attribute vectors.</summary>
    /// <param name="attributes">The attribute weights, items × attributes.</param>
    /// <param name="itemIds">Id of each item.</param>
    public static ContentSimilarity Fit(Interactions attributes, IReadOnlyList<string> itemIds)
    {
        var ids = Popularity.CheckedIds(itemIds, attributes.UserCount);
        var holders = attributes.Transpose();
        var idf = new float[attributes.ItemCount];
        for (var attribute = 0; attribute < idf.Length; attribute++)
        {
            idf[attribute] = MathF.Log((float)ids.Length / Math.Max(1, holders.GetItems(attribute).Length));
        }

        var weighed = attributes.Reweigh((_, attribute, weight) => weight * idf[attribute]);
        var lengths = weighed.RowNorms();
        return new ContentSimilarity(
            ids, weighed.Reweigh((item, _, weight) => lengths[item] > 0 ? weight / lengths[item] : 0));
    }

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores)
    {
        history.Validate(_itemIds.Length);
        scores.Clear();
        for (var at = 0; at < history.Length; at++)
        {
            AddSimilarity(history.Items[at], history.Weights[at], scores);
        }
    }

    /// <inheritdoc/>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions)
    {
        for (var row = 0; row < items.Length; row++)
        {
            for (var at = 0; at < history.Length; at++)
            {
                contributions[(row * history.Length) + at] =
                    history.Weights[at] * Cosine(history.Items[at], items[row]);
            }
        }
    }

    /// <inheritdoc/>
    public void Similar(int item, Span<float> scores)
    {
        scores.Clear();
        AddSimilarity(item, 1, scores);
    }

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer)
    {
        writer.Write(_vectors.ItemCount);
        RecommenderFormat.WriteMatrix(writer, _vectors);
    }

    internal static ContentSimilarity ReadBody(BinaryReader reader, string[] itemIds) =>
        new(itemIds, RecommenderFormat.ReadMatrix(reader, itemIds.Length, reader.ReadInt32()));

    private void AddSimilarity(int item, float weight, Span<float> scores)
    {
        var (first, next) = (_vectors.Starts[item], _vectors.Starts[item + 1]);
        for (var entry = first; entry < next; entry++)
        {
            _byAttribute.AddRow(_vectors.Items[entry], weight * _vectors.Weights[entry], scores);
        }
    }

    // Both rows are sorted, so one merge pass is enough.
    private float Cosine(int one, int other)
    {
        var (left, right) = (_vectors.Starts[one], _vectors.Starts[other]);
        var sum = 0f;
        while (left < _vectors.Starts[one + 1] && right < _vectors.Starts[other + 1])
        {
            var order = _vectors.Items[left].CompareTo(_vectors.Items[right]);
            if (order == 0)
            {
                sum += _vectors.Weights[left++] * _vectors.Weights[right++];
            }
            else if (order < 0)
            {
                left++;
            }
            else
            {
                right++;
            }
        }

        return sum;
    }
}
