using System.Collections.Concurrent;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Products;

/// <summary>The values that occur in the catalogue, so that a request is checked without a scan.</summary>
/// <remarks>One thread writes, and any thread may read.</remarks>
internal sealed class CatalogueTerms
{
    public TermCounts Categories { get; } = new();

    public TermCounts Brands { get; } = new();

    /// <summary>Attributes and options, both as "name:value" and by name alone.</summary>
    public TermCounts Attributes { get; } = new();

    public TermCounts Languages { get; } = new();

    /// <summary>The lowest price since the start of the process.</summary>
    public long MinPrice { get; private set; } = long.MaxValue;

    /// <summary>The highest price since the start of the process.</summary>
    public long MaxPrice { get; private set; } = long.MinValue;

    public void Replace(CatalogueProduct? before, CatalogueProduct after)
    {
        Count(after, 1);
        if (before is not null)
        {
            Count(before, -1);
        }

        MinPrice = Math.Min(MinPrice, after.Price ?? MinPrice);
        MaxPrice = Math.Max(MaxPrice, after.Price ?? MaxPrice);
    }

    private void Count(CatalogueProduct product, int change)
    {
        Categories.Add(product.OtherCategories.Append(product.Category ?? "").SelectMany(CategoryPath.Unfold), change);
        Brands.Add(product.Brand is { } brand ? [brand] : [], change);
        Attributes.Add(product.Attributes.Concat(product.Attributes.Select(one => one[..one.IndexOf(':')])), change);
        Languages.Add(ProductDetails.ReadLanguages(product), change);
    }
}

/// <summary>Counts the products that have each term, ignoring case.</summary>
internal sealed class TermCounts
{
    private readonly ConcurrentDictionary<string, int> _counts = new(StringComparer.OrdinalIgnoreCase);

    public bool Contains(string term) => _counts.ContainsKey(term);

    public void Add(IEnumerable<string> terms, int change)
    {
        foreach (var term in terms)
        {
            if ((_counts[term] = _counts.GetValueOrDefault(term) + change) <= 0)
            {
                _counts.TryRemove(term, out _);
            }
        }
    }
}
