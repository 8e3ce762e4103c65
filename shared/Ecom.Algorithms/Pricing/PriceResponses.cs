namespace Ecom.Algorithms.Pricing;

/// <summary>The price responses that <see cref="PriceResponseTrainer"/> estimated for a shop's products.</summary>
public sealed class PriceResponses
{
    // An estimate with a larger standard deviation is too uncertain to use.
    private const double MaxDeviation = 1;

    private readonly Dictionary<string, PriceResponse> _products;
    private readonly Dictionary<string, PriceResponse> _categories;
    private readonly PriceResponse? _shop;

    internal PriceResponses(
        Dictionary<string, PriceResponse> products, Dictionary<string, PriceResponse> categories, PriceResponse? shop)
    {
        (_products, _categories, _shop) = (products, categories, shop);
    }

    /// <summary>An instance without estimates.</summary>
    public static PriceResponses None { get; } = new([], [], null);

    /// <summary>
    /// Returns a product's estimate, falling back to its category or the shop if its price never changed.
    /// </summary>
    /// <returns>Null if prices changed too rarely for a reliable estimate.</returns>
    public PriceResponse? Find(string productId, string? category)
    {
        var found = _products.GetValueOrDefault(productId)
            ?? (category is null ? null : _categories.GetValueOrDefault(category))
            ?? _shop;
        return found?.Deviation <= MaxDeviation ? found : null;
    }
}
