using System.Collections.Concurrent;
using Ecom.Contracts.Catalogue;
using Ecom.Shops.Tables;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>Holds the id, group and type of every product in memory, so that reading an event needs no query.</summary>
internal sealed class ProductIndex
{
    private readonly ConcurrentDictionary<string, (long Version, string? Group, string? Charge)> _products = new();
    private readonly ConcurrentDictionary<string, int> _variantCounts = new();
    private readonly ConcurrentDictionary<string, string> _aliases = new();
    private readonly Lock _writing = new();

    /// <summary>Returns whether the id is that of a product or of a group.</summary>
    public bool Contains(string id) => IsProduct(id) || IsGroup(id);

    public bool IsProduct(string id) => _products.ContainsKey(id);

    /// <summary>Returns the alias under which a product is known by the shop system's id of its variant.</summary>
    public static string GetVariantAlias(string variantId) => $"variant:{variantId}";

    /// <summary>Returns the product that has an alias, unless the alias is the id of a product or group.</summary>
    public string? FindByAlias(string alias) => _aliases.TryGetValue(alias, out var id) && !Contains(alias) ? id : null;

    public void AddAliases(string id, IEnumerable<string> aliases)
    {
        foreach (var alias in aliases)
        {
            _aliases[alias] = id;
        }
    }

    /// <summary>Returns the ids of the products that match any of the given ones, in a set that ignores case.</summary>
    public HashSet<string> FindIgnoringCase(IEnumerable<string> ids) => _products.Select(product => product.Key)
        .Intersect(ids, StringComparer.OrdinalIgnoreCase).ToHashSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the type of a gift card, a tip, a shipping charge or a fee, and null for goods.</summary>
    public string? FindCharge(string id) => _products.GetValueOrDefault(id).Charge;

    /// <summary>Chooses between the two ids of an event. The SKU wins only if the catalogue supports that.</summary>
    public string Choose(string productId, string sku)
    {
        var isListed = _products.TryGetValue(FindByAlias(sku) ?? sku, out var variant);
        var isVariant = IsProduct(productId) ? variant.Group == productId : isListed || IsGroup(productId);
        return isVariant ? sku : productId;
    }

    public void Add(IEnumerable<ProductChanged> products)
    {
        foreach (var product in products)
        {
            Add(product.ProductId, product.Version, product.Group, product.Type);
        }
    }

    /// <summary>Adds or updates a product, unless a higher version is known.</summary>
    public void Add(string id, long version, string? group, string type)
    {
        lock (_writing)
        {
            if (!_products.TryGetValue(id, out var known) || known.Version < version)
            {
                _products[id] = (version, group, type == ProductTypes.Goods ? null : type);
                Count(group, 1);
                Count(known.Group, -1);
            }
        }
    }

    private bool IsGroup(string id) => _variantCounts.GetValueOrDefault(id) > 0;

    private void Count(string? group, int change)
    {
        if (group is not null)
        {
            _variantCounts[group] = _variantCounts.GetValueOrDefault(group) + change;
        }
    }
}
