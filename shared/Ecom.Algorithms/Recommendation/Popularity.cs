namespace Ecom.Algorithms.Recommendation;

/// <summary>The non-personalised baseline, which ranks items by total weight.</summary>
/// <remarks>Fit O(events); deterministic. The history is ignored, so there are no explanations.</remarks>
public sealed class Popularity : IRecommender
{
    internal const string KindName = "popularity";

    private readonly string[] _itemIds;
    private readonly float[] _weights;

    private Popularity(string[] itemIds, float[] weights)
    {
        _itemIds = itemIds;
        _weights = weights;
    }

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public IReadOnlyList<string> ItemIds => _itemIds;

    /// <summary>Popularity as the sum of the weights of each item.</summary>
    /// <param name="interactions">Users × items.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <exception cref="ArgumentException">The number of ids is not the number of items.</exception>
    public static Popularity Fit(Interactions interactions, IReadOnlyList<string> itemIds)
    {
        var ids = CheckedIds(itemIds, interactions.ItemCount);
        var sums = new double[ids.Length];
        for (var entry = 0; entry < interactions.Count; entry++)
        {
            sums[interactions.Items[entry]] += interactions.Weights[entry];
        }

        return new Popularity(ids, Array.ConvertAll(sums, sum => (float)sum));
    }

    /// <inheritdoc/>
    public void Score(History history, Span<float> scores) => _weights.CopyTo(scores);

    /// <summary>Returns zeros, because the history is ignored.</summary>
    public void Contributions(History history, ReadOnlySpan<int> items, Span<float> contributions) =>
        contributions.Clear();

    /// <summary>Returns the popularity scores, because this model has no notion of similarity.</summary>
    public void Similar(int item, Span<float> scores) => _weights.CopyTo(scores);

    /// <inheritdoc/>
    public void WriteBody(BinaryWriter writer) => RecommenderFormat.WriteArray<float>(writer, _weights);

    internal static Popularity ReadBody(BinaryReader reader, string[] itemIds) =>
        new(itemIds, RecommenderFormat.ReadArray<float>(reader, itemIds.Length));

    /// <exception cref="ArgumentException">The number of ids is not the number of items.</exception>
    internal static string[] CheckedIds(IReadOnlyList<string> itemIds, int itemCount)
    {
        return itemIds.Count == itemCount
            ? [.. itemIds]
            : throw new ArgumentException($"{itemIds.Count} ids for {itemCount} items.", nameof(itemIds));
    }
}
