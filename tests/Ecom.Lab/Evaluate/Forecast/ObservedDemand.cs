using Ecom.Algorithms.Forecasting;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The observed demand of a product: its sales, excluding days when it was out of stock.</summary>
/// <param name="Id">The product.</param>
/// <param name="Category">Its category; null if unknown.</param>
/// <param name="Units">Units of each day.</param>
/// <param name="Orders">Orders of the product on the same days.</param>
/// <param name="Shop">Order lines of the whole shop on the same days.</param>
/// <param name="Prices">The ratio of price to list price on the same days.</param>
/// <param name="Planned">The ratio of price to list price on the coming days.</param>
internal sealed record ObservedDemand(
    string Id,
    string? Category,
    double[] Units,
    double[] Orders,
    double[] Shop,
    double[] Prices,
    double[] Planned)
{
    private const int MaxHistory = 730;

    /// <summary>The list price and discount on the same days.</summary>
    public required OfferDay[] Offers { get; init; }

    /// <param name="shop">The shop.</param>
    /// <param name="product">The index of the product in the shop.</param>
    /// <param name="sales">Units sold on each day of the shop so far; null where there was no stock.</param>
    /// <param name="horizon">The number of days to forecast.</param>
    public static ObservedDemand Create(ShopDemand shop, int product, ReadOnlySpan<double?> sales, int horizon)
    {
        var first = 0;
        while (first < sales.Length - 1 && sales[first] is not > 0)
        {
            first++;
        }

        first = Math.Max(first, sales.Length - MaxHistory);
        var (sold, hadNone) = (new double[sales.Length - first], new bool[sales.Length - first]);
        for (var day = 0; day < sold.Length; day++)
        {
            (sold[day], hadNone[day]) = (sales[first + day] ?? 0, sales[first + day] is null);
        }

        var orders = shop.Orders[product][first..sales.Length];
        var (units, days) = StockedDays.Filter(sold, hadNone);
        var prices = shop.Promotions?.GetRatios(
            shop.Ids[product], shop.FirstDay.AddDays(first), sold.Length + horizon);
        return new ObservedDemand(
            shop.Ids[product],
            shop.Promotions?.Categories.GetValueOrDefault(shop.Ids[product]),
            units,
            StockedDays.Filter(orders, hadNone).Units,
            [.. days.Select(day => shop.Lines[first + day])],
            [.. days.Select(day => prices?[day] ?? 1)],
            prices?[sold.Length..] ?? [.. Enumerable.Repeat(1.0, horizon)])
        {
            Offers = [.. days.Select(day => new OfferDay(
                shop.FirstDay.AddDays(first + day),
                shop.ListPrices[product][first + day],
                (float)(1 - (prices?[day] ?? 1)),
                IsEvent: false))],
        };
    }
}
