using Ecom.Recommendation.Products;

namespace Ecom.Training.Products;

/// <summary>Maps variants to their parents, so that a model learns about an article rather than its sizes.</summary>
internal sealed class ProductGroups(IReadOnlyList<CatalogueProduct> catalogue)
{
    private readonly Dictionary<string, string> _parents = catalogue.Where(product => product.GroupId is not null)
        .ToDictionary(product => product.ProductId, product => product.GroupId!, StringComparer.Ordinal);

    /// <summary>Returns the ID of a variant's parent. Any other ID is returned as it is.</summary>
    public string GetGroup(string productId) => _parents.GetValueOrDefault(productId, productId);

    /// <summary>Returns one entry per group, with the data of its first listed and active product.</summary>
    public IReadOnlyList<CatalogueProduct> Merge() =>
    [
        .. catalogue.GroupBy(product => GetGroup(product.ProductId))
            .Select(group => group.MaxBy(product => (product.Listed, product.Active))! with
            {
                ProductId = group.Key,
                Listed = IsListed(group),
            }),
    ];

    // Shoppers must be able to find the parent, and one of its variants if it has any.
    private static bool IsListed(IEnumerable<CatalogueProduct> group) => group
        .GroupBy(product => product.GroupId is null).All(level => level.Any(product => product.Listed));
}
