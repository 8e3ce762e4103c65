using System.Collections.Concurrent;

namespace Ecom.Forecasting.Prices;

/// <summary>The days on which products were, or will be, sold below their list price.</summary>
/// <remarks>
/// Promotions that the shop reports take precedence. Otherwise, a category counts as discounted on a day when most of
/// its sales were below list price. A product's price must not depend on whether it sold itself.
/// </remarks>
internal sealed class SalesCalendar(
    IReadOnlyList<Promotion> promotions, IReadOnlyDictionary<(string Category, DateOnly Day), double> seen)
{
    // A run looks up each day several times for each product.
    private readonly ConcurrentDictionary<DateOnly, Promotion[]> _byDay = new();

    /// <summary>Changes when a promotion is added, updated or deleted.</summary>
    public int Fingerprint => promotions.Aggregate(0, (hash, one) => HashCode.Combine(
        hash, one.Category, string.Join('\n', one.Products ?? []), one.FirstDay, one.LastDay, one.Discount));

    /// <summary>Returns a product's prices on past days.</summary>
    public PastPrice[] PricesOn(DateOnly[] days, ProductPrices product) =>
        Array.ConvertAll(days, day => new PastPrice(ListRatioOn(day, product), PromotionOn(day, product)));

    /// <summary>Returns a product's planned price on a coming day, relative to today's list price.</summary>
    public double PlannedRatioOn(DateOnly day, ProductPrices product) =>
        product.ListRatioOn(day) * (PlannedOn(day, product) ?? 1);

    private double PromotionOn(DateOnly day, ProductPrices product) => PlannedOn(day, product)
        ?? (product.Category is { } category ? seen.GetValueOrDefault((category, day), 1) : 1);

    private double? PlannedOn(DateOnly day, ProductPrices product) =>
        1 - Array.Find(PromotionsOn(day), one => one.Covers(product.ProductId, product.Category))?.Discount;

    private Promotion[] PromotionsOn(DateOnly day) => _byDay.GetOrAdd(
        day, static (day, all) => [.. all.Where(one => one.FirstDay <= day && day <= one.LastDay)], promotions);

    // The first known price also applies to earlier days.
    private static double ListRatioOn(DateOnly day, ProductPrices product)
    {
        var known = product.Changes.Where(change => change.Price > 0);
        var then = known.LastOrDefault(change => change.Day <= day) ?? known.FirstOrDefault();
        return product.Price > 0 && then?.Price is { } price ? (double)price / product.Price.Value : 1;
    }
}

/// <summary>A product's price on one day.</summary>
/// <param name="List">The list price relative to today's.</param>
/// <param name="Promotion">The selling price relative to that day's list price.</param>
internal readonly record struct PastPrice(double List, double Promotion)
{
    /// <summary>The selling price relative to today's list price.</summary>
    public double Ratio => List * Promotion;

    /// <summary>Whether it was below the list price, and therefore advertised.</summary>
    public bool IsPromoted => Promotion < 1;
}
