using System.Security.Cryptography;
using System.Text;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops.Cleaning;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>Gives each variant of a vendor one product id for good: the first SKU or name that it had.</summary>
internal sealed class ProductIdentities(VendorObjectCache objects, ProductIndex index, CancellationToken cancellation)
{
    private const int MaxSharedLength = 70;

    /// <summary>Returns the key of the object that names the variant which is sold under a product id.</summary>
    public static string GetSellerKey(string productId) =>
        $"seller:{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(productId)))}";

    public ValueTask<string?> FindAsync(string variant) =>
        objects.FindAsync<string>($"variant:{variant}", cancellation);

    public void Set(string variant, string productId) => objects.Set($"variant:{variant}", productId);

    /// <summary>Returns a variant's product id, or null if it is not for sale and another has that id.</summary>
    /// <param name="variant">The vendor's id of the variant.</param>
    /// <param name="code">Its current SKU, or else its name.</param>
    /// <param name="isForSale">A draft or deleted variant leaves its id to one that replaces it.</param>
    public async Task<string?> ClaimAsync(string variant, string code, bool isForSale)
    {
        var distinct = isForSale ? $"{CleanText.Truncate(code, MaxSharedLength)}-{variant}" : null;
        string?[] candidates = [await FindAsync(variant), index.FindByAlias(code) ?? code, distinct];
        foreach (var id in candidates.OfType<string>())
        {
            var key = GetSellerKey(id);
            var seller = await objects.FindAsync<string>(key, cancellation);
            if (seller is null or "" || seller == $"variant {variant}")
            {
                objects.Set(key, isForSale ? $"variant {variant}" : "");
                Set(variant, id);
                return id;
            }
        }

        return null;
    }
}
