using System.Collections.Concurrent;
using Ecom.Forecasting.Prices.History;
using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Prices;

/// <summary>The days on which products were, or will be, sold below their list price.</summary>
/// <remarks>
/// Entered promotions take precedence, then the reductions that a product's orders show, then those of its category.
/// </remarks>
internal sealed class SalesCalendar(
    IReadOnlyList<Promotion> promotions, IReadOnlyDictionary<(string Category, DateOnly Day), double> seen)
{
    // A run looks up each day several times for each product.
    private readonly ConcurrentDictionary<DateOnly, Offer[]> _byDay = new();

    private readonly Offer[] _offers =
        [.. promotions.Select(one => new Offer(one with { Products = null }, one.Products?.ToHashSet()))];

    private readonly Dictionary<string, Dictionary<DateOnly, double>> _sales = seen
        .GroupBy(sale => sale.Key.Category, sale => (sale.Key.Day, sale.Value))
        .ToDictionary(category => category.Key, category => category.ToDictionary());

    /// <summary>Changes when a promotion is added, updated or deleted.</summary>
    public int Fingerprint => promotions.Aggregate(0, (hash, one) => HashCode.Combine(
        hash, one.Category, string.Join('\n', one.Products ?? []), one.FirstDay, one.LastDay, one.Discount));

    /// <summary>Whether a planner entered a promotion for any of these days.</summary>
    public bool HasPromotions(IEnumerable<DateOnly> days) => days.Any(day => PromotionsOn(day).Length > 0);

    /// <summary>Returns a product's prices on past days.</summary>
    public PastPrice[] PricesOn(DateOnly[] days, ProductPrices product)
    {
        var sales = _sales.GetValueOrDefault(product.Category ?? "");
        PricePeriod? period = null;
        return Array.ConvertAll(days, day =>
        {
            period = period is not null && period.From <= day && day <= period.Until ? period : product.GetPeriod(day);
            var share = period.Price < period.List ? (double)period.Price / period.List
                : sales?.GetValueOrDefault(day, 1) ?? 1;
            return new PastPrice(
                product.Price > 0 ? (double)period.List / product.Price.Value : 1, PlannedOn(day, product) ?? share);
        });
    }

    /// <summary>Returns a product's planned price on a coming day, relative to today's list price.</summary>
    public double PlannedRatioOn(DateOnly day, ProductPrices product) =>
        product.ListRatioOn(day) * (PlannedOn(day, product) ?? 1);

    /// <summary>Returns the share of the list price that an entered promotion leaves, or null without one.</summary>
    public double? PlannedOn(DateOnly day, ProductPrices product)
    {
        foreach (var (promotion, listed) in promotions.Count == 0 ? [] : PromotionsOn(day))
        {
            if (listed?.Contains(product.ProductId) != false
                && (promotion.Category is null || CategoryPath.IsWithin(product.Category, promotion.Category)))
            {
                return 1 - promotion.Discount;
            }
        }

        return null;
    }

    private Offer[] PromotionsOn(DateOnly day) => _byDay.GetOrAdd(
        day,
        static (day, all) => [.. all.Where(one => one.Terms.FirstDay <= day && day <= one.Terms.LastDay)],
        _offers);

    // A promotion can list thousands of products, so they are kept in a set.
    private sealed record Offer(Promotion Terms, HashSet<string>? Products);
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
