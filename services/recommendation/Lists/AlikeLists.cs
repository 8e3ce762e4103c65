using System.Runtime.CompilerServices;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Finds products of the same category or brand for products that the model has no neighbours for, such as new
/// arrivals.
/// </summary>
/// <remarks>A list is computed on first use, and again after the shop has added products.</remarks>
internal sealed class AlikeLists(Catalogue catalogue)
{
    private const int Longest = 50;

    // A similar price alone is not enough to reach this threshold.
    private const float LeastLikeness = 0.3f;

    // Among equally similar products, the popular ones come first.
    private const float Popular = 0.1f;

    // An entry lives as long as the product's master data.
    private readonly ConditionalWeakTable<ProductFacts, Found> _lists = [];

    /// <summary>Returns the most similar products, best first. The result is empty for an unknown product.</summary>
    public RankedProduct[] Of(string productId)
    {
        if (catalogue.Find(productId) is not { } product)
        {
            return [];
        }

        var (facts, shelf) = (product.Facts, catalogue.Shelf);
        if (!_lists.TryGetValue(facts, out var found) || found.Shelf != shelf)
        {
            found = new Found(shelf, Find(product, facts, shelf));
            _lists.AddOrUpdate(facts, found);
        }

        return found.Products;
    }

    public Product ProductOf(string productId) => catalogue.Intern(productId);

    private static RankedProduct[] Find(Product product, ProductFacts facts, Product[] shelf)
    {
        var best = new PriorityQueue<RankedProduct, float>();
        foreach (var other in shelf)
        {
            var likeness = facts.SimilarityTo(other.Facts);
            if (likeness >= LeastLikeness && other != product)
            {
                var score = likeness + (other.IsPopular ? Popular : 0);
                best.Enqueue(new RankedProduct(other, score), score);
                if (best.Count > Longest)
                {
                    best.Dequeue();
                }
            }
        }

        return
        [
            .. best.UnorderedItems
                .Select(item => item.Element)
                .OrderByDescending(item => item.Score)
                .ThenBy(item => item.Product.Id, StringComparer.Ordinal),
        ];
    }

    private sealed record Found(Product[] Shelf, RankedProduct[] Products);
}
