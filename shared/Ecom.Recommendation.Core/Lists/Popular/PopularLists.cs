using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>
/// Caches the lists shared by all visitors or by a segment. The last known lists are served while Redis is unavailable.
/// </summary>
internal sealed class PopularLists(Catalogue catalogue)
{
    private volatile SegmentList?[] _segments = [];
    private volatile Dictionary<int, float> _shares = [];

    /// <summary>The most popular products, best first.</summary>
    public RankedProduct[] Popular { get; private set; } = [];

    /// <summary>The products in higher demand than usual, best first.</summary>
    public RankedProduct[] Trending { get; private set; } = [];

    /// <summary>Returns a product's demand relative to the most popular one, or 0 if it is not listed.</summary>
    public float GetShare(Product product) => _shares.GetValueOrDefault(product.Group.Number);

    /// <summary>Returns a segment's popular products, or null if there are none or the number is 0.</summary>
    public SegmentList? FindSegment(byte number) => _segments is var all && number < all.Length ? all[number] : null;

    /// <summary>
    /// Replaces the served lists. An empty list means that it was lost, so the last known lists are retained.
    /// </summary>
    public void Replace(IReadOnlyList<ListItem> popular, IReadOnlyList<ListItem> trending)
    {
        if (popular.Count > 0)
        {
            (Popular, Trending) = (Ranked(popular), Ranked(trending));
            _shares = Popular.Where(one => one.Score > 0).DistinctBy(one => one.Product)
                .ToDictionary(one => one.Product.Number, one => one.Score / popular[0].Score);
        }
    }

    /// <summary>Replaces the served segment lists.</summary>
    public void Replace(IReadOnlyList<SegmentItems> segments)
    {
        var all = new SegmentList?[byte.MaxValue + 1];
        foreach (var segment in segments)
        {
            all[segment.Number] = new SegmentList(segment.Name, Ranked(segment.Items));
        }

        _segments = all;
    }

    /// <summary>Notes the rank of every group, and marks the most popular ones.</summary>
    public void SetRanks(IReadOnlyList<ListItem> ranked)
    {
        var isPopular = Diversity.FindPopular([.. ranked.Select(item => item.Score)]);
        foreach (var (at, item) in ranked.Index())
        {
            var product = catalogue.Intern(item.ProductId);
            (product.IsPopular, product.Rank) = (isPopular[at], item.Score > 0 ? at : int.MaxValue);
            product.Demand = item.Score;
        }

        catalogue.Ranked = [.. ranked.Where(item => item.Score > 0).Select(item => catalogue.Intern(item.ProductId))];
    }

    private RankedProduct[] Ranked(IReadOnlyList<ListItem> items) =>
        [.. items.Select(item => new RankedProduct(catalogue.Intern(item.ProductId), item.Score))];
}

/// <summary>A product with its ranking score.</summary>
internal readonly record struct RankedProduct(Product Product, float Score);

/// <summary>The popular products of a segment.</summary>
/// <param name="name">The segment's name in the profiling service.</param>
/// <param name="products">Best first.</param>
internal sealed class SegmentList(string name, RankedProduct[] products)
{
    public string Name { get; } = name;

    /// <summary>The name, escaped for a JSON string.</summary>
    public byte[] Utf8Name { get; } = ProductCard.Escape(name);

    public RankedProduct[] Products { get; } = products;
}
