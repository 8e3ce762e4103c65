using System.Collections.Concurrent;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>On which days what was, or will be, cheaper than its list price.</summary>
/// <remarks>
/// What the shop tells of its promotions counts first. Else a category was on sale on a day on which most of what it
/// sold was cheaper: whether a product itself sold must not decide what its price was.
/// </remarks>
internal sealed class SalesCalendar(
    IReadOnlyList<Promotion> promotions, IReadOnlyDictionary<(string Category, DateOnly Day), double> seen)
{
    // A run asks about each day of each product several times.
    private readonly ConcurrentDictionary<DateOnly, Promotion[]> _byDay = new();

    /// <summary>Differs once a promotion was entered, changed or deleted.</summary>
    public int Fingerprint => promotions.Aggregate(0, (hash, one) => HashCode.Combine(
        hash, one.Category, string.Join('\n', one.Products ?? []), one.FirstDay, one.LastDay, one.Discount));

    /// <summary>What a product cost on days of the past.</summary>
    public PastPrice[] PricesOn(DateOnly[] days, ProductPrices product) =>
        Array.ConvertAll(days, day => new PastPrice(ListRatioOn(day, product), PromotionOn(day, product)));

    /// <summary>Planned price of a product on a coming day, over its list price of today.</summary>
    public double PlannedRatioOn(DateOnly day, ProductPrices product) =>
        product.ListRatioOn(day) * (PlannedOn(day, product) ?? 1);

    private double PromotionOn(DateOnly day, ProductPrices product) => PlannedOn(day, product)
        ?? (product.Category is { } category ? seen.GetValueOrDefault((category, day), 1) : 1);

    private double? PlannedOn(DateOnly day, ProductPrices product) =>
        1 - Array.Find(PromotionsOn(day), one => one.Covers(product.ProductId, product.Category))?.Discount;

    private Promotion[] PromotionsOn(DateOnly day) => _byDay.GetOrAdd(
        day, static (day, all) => [.. all.Where(one => one.FirstDay <= day && day <= one.LastDay)], promotions);

    // Before the first price that is known it was that one.
    private static double ListRatioOn(DateOnly day, ProductPrices product)
    {
        var known = product.Changes.Where(change => change.Price > 0);
        var then = known.LastOrDefault(change => change.Day <= day) ?? known.FirstOrDefault();
        return product.Price > 0 && then?.Price is { } price ? (double)price / product.Price.Value : 1;
    }
}

/// <summary>What a product cost on one day.</summary>
/// <param name="List">Its list price over that of today.</param>
/// <param name="Promotion">Its price over its list price.</param>
internal readonly record struct PastPrice(double List, double Promotion)
{
    /// <summary>Its price over its list price of today.</summary>
    public double Ratio => List * Promotion;

    /// <summary>Whether it was cheaper than its list price, and so advertised.</summary>
    public bool IsPromoted => Promotion < 1;
}
