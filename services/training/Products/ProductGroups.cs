using Ecom.Recommendation.Products;

namespace Ecom.Training.Products;

/// <summary>Maps variants to their parents, so that a model learns about an article rather than its sizes.</summary>
internal sealed class ProductGroups(IReadOnlyList<CatalogueProduct> catalogue)
{
    private readonly Dictionary<string, string> _parents = catalogue.Where(product => product.GroupId is not null)
        .ToDictionary(product => product.ProductId, product => product.GroupId!, StringComparer.Ordinal);

    /// <summary>Returns the ID of a variant's parent. Any other ID is returned as it is.</summary>
    public string GetGroup(string productId) => _parents.GetValueOrDefault(productId, productId);

    /// <summary>Returns one entry per group, with the data of its first active product.</summary>
    public IReadOnlyList<CatalogueProduct> Merge() =>
    [
        .. catalogue.GroupBy(product => GetGroup(product.ProductId))
            .Select(group => group.MaxBy(product => product.Active)! with { ProductId = group.Key }),
    ];
}
