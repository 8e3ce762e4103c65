namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>The price responses that <see cref="PriceResponseTrainer"/> estimated for a shop's products.</summary>
public sealed class PriceResponses
{
    private readonly Dictionary<string, string> _offerOf;
    private readonly Dictionary<string, PriceResponse> _offers;
    private readonly Dictionary<string, PriceResponse> _categories;
    private readonly PriceResponse? _shop;

    internal PriceResponses(
        Dictionary<string, string> offerOf,
        Dictionary<string, PriceResponse> offers,
        Dictionary<string, PriceResponse> categories,
        PriceResponse? shop)
    {
        (_offerOf, _offers, _categories, _shop) = (offerOf, offers, categories, shop);
    }

    /// <summary>An instance without estimates.</summary>
    public static PriceResponses None { get; } = new([], [], [], null);

    /// <summary>
    /// Returns a product's estimate, falling back to its category or the shop if its price never changed.
    /// </summary>
    /// <returns>Null if prices changed too rarely for a reliable estimate.</returns>
    public PriceResponse? Find(string productId, string? category) =>
        GetEstimate(_offerOf.GetValueOrDefault(productId, productId), category) is { IsReliable: true } found
            ? found
            : null;

    internal PriceResponse? GetEstimate(string offer, string? category) => _offers.GetValueOrDefault(offer)
        ?? (category is null ? null : _categories.GetValueOrDefault(category))
        ?? _shop;
}
