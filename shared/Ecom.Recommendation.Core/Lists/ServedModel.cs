using System.Buffers;
using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists;

/// <summary>The generation and model that are being served.</summary>
/// <param name="Generation">The set of lists.</param>
/// <param name="Model">The model that the lists were built with.</param>
/// <param name="Products">The model's products. Positions in lists are indexes into this array.</param>
internal sealed record ServedModel(Generation Generation, ModelWithIds Model, Product[] Products)
{
    /// <summary>The cached similar-product lists by position. They never change within a generation.</summary>
    public byte[]?[] Similar { get; } = new byte[]?[Products.Length];
}

/// <summary>Wraps a recommender to use product IDs instead of indexes.</summary>
internal sealed class ModelWithIds
{
    private readonly IRecommender _recommender;
    private readonly Dictionary<string, int> _indexes;

    /// <param name="recommender">The model.</param>
    /// <param name="learnt">The learnt weights of the event kinds, or null if the model has none.</param>
    public ModelWithIds(IRecommender recommender, IReadOnlyDictionary<string, double>? learnt = null)
    {
        LearntWeights = learnt;
        _recommender = recommender;
        _indexes = recommender.ItemIds.Index().ToDictionary(entry => entry.Item, entry => entry.Index);
    }

    public IReadOnlyList<string> ProductIds => _recommender.ItemIds;

    /// <summary>The learnt weights of the event kinds (see ModelPromoted), or null if the model has none.</summary>
    public IReadOnlyDictionary<string, double>? LearntWeights { get; }

    /// <summary>What the default placements add to the model's lists, or null if its trainer learns none.</summary>
    public ShopMix? Mix { get; init; }

    /// <summary>Returns the position of a product, or -1 if the model does not know it.</summary>
    public int GetPosition(string productId) => _indexes.GetValueOrDefault(productId, -1);

    /// <summary>Returns the best products for a weighted history. Products unknown to the model are ignored.</summary>
    /// <param name="history">The products that the visitor interacted with, newest last.</param>
    /// <param name="exclude">The products to exclude.</param>
    /// <param name="count">The maximum number of products from outside the history.</param>
    /// <param name="maxFromHistory">The maximum number of products from the history.</param>
    /// <param name="hasReasons">Whether to find the product in the history that contributed most to each.</param>
    public IReadOnlyList<ModelItem> Recommend(
        IReadOnlyCollection<(string Product, float Weight)> history,
        IReadOnlyCollection<string> exclude,
        int count,
        int maxFromHistory,
        bool hasReasons = true)
    {
        var known = history.Where(one => _indexes.ContainsKey(one.Product)).ToArray();
        if (known.Length == 0)
        {
            return [];
        }

        var seen = Array.ConvertAll(known, one => _indexes[one.Product]);
        var weighted = History.Create(seen, Array.ConvertAll(known, one => one.Weight));
        var isSeen = _recommender.Best(weighted, count + seen.Length, GetIndexes(exclude))
            .ToLookup(item => seen.Contains(item.Item));
        var chosen = isSeen[false].Take(count)
            .Concat(isSeen[true].Take(maxFromHistory))
            .OrderByDescending(item => item.Score);
        if (!hasReasons)
        {
            return [.. chosen.Select(item => new ModelItem(item.Item, item.Score, -1))];
        }

        return [.. _recommender.Explain(weighted, [.. chosen]).Select(item =>
            new ModelItem(item.Item, item.Score, item.Because))];
    }

    /// <summary>Scores the products at the given positions. A position of -1 gets 0.</summary>
    /// <returns>Null if the model knows no product of the history.</returns>
    public float[]? Score((string Product, float Weight)[] history, int[] positions)
    {
        var known = Array.FindAll(history, one => _indexes.ContainsKey(one.Product));
        if (known.Length == 0)
        {
            return null;
        }

        var all = ArrayPool<float>.Shared.Rent(ProductIds.Count);
        _recommender.Score(
            History.Create([.. known.Select(one => _indexes[one.Product])], [.. known.Select(one => one.Weight)]),
            all.AsSpan(0, ProductIds.Count));
        var scores = Array.ConvertAll(positions, at => at >= 0 && float.IsFinite(all[at]) ? all[at] : 0);
        ArrayPool<float>.Shared.Return(all);
        return scores;
    }

    /// <summary>Returns the products most similar to the one at a position in <see cref="ProductIds"/>.</summary>
    /// <remarks>An item has that product as its reason if its score comes mostly not from visitors' events.</remarks>
    public IReadOnlyList<ModelItem> SimilarTo(int index, int count)
    {
        var similar = _recommender.SimilarItems(index, count).ToArray();
        var byContent = _recommender switch
        {
            Blend blend => blend.GetContentScores(index, [.. similar.Select(item => item.Item)]),
            ContentSimilarity or Popularity => Array.ConvertAll(similar, item => item.Score),
            _ => new float[similar.Length],
        };
        return [.. similar.Select((item, at) =>
            new ModelItem(item.Item, item.Score, byContent[at] >= item.Score / 2 ? index : -1))];
    }

    private int[] GetIndexes(IReadOnlyCollection<string> products) =>
        [.. products.Where(_indexes.ContainsKey).Select(product => _indexes[product])];
}
