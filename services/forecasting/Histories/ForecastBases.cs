using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Histories;

/// <summary>The choices between Ecom's forecast and recent sales. The narrowest one applies.</summary>
internal sealed class ForecastBases(IReadOnlyList<ForecastBasis> choices)
{
    private readonly ILookup<string?, ForecastBasis> _products = choices.ToLookup(one => one.ProductId);

    /// <summary>Whether the whole shop continues its recent sales.</summary>
    public bool ShopIsRecent => IsRecent(null, null, null);

    /// <summary>Returns whether a product continues its recent sales.</summary>
    public bool IsRecent(ProductHistory product) =>
        IsRecent(product.Sales.ProductId, product.Group, product.Prices.Category);

    private bool IsRecent(string? productId, string? group, string? category)
    {
        var own = new[] { group, productId }.OfType<string>().SelectMany(id => _products[id]);
        var wider = _products[null].Where(one => one.Category is null || CategoryPath.IsWithin(category, one.Category));
        return (own.FirstOrDefault() ?? wider.MaxBy(one => one.Category?.Length ?? 0))?.Basis == ForecastBasis.Recent;
    }
}
