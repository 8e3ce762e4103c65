using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Trees;

/// <summary>The price, promotion, holiday and category features of a <see cref="DemandRow"/>.</summary>
/// <remarks>
/// Only days up to the origin are used. The direct effect of a price, promotion or event is a factor outside the model,
/// removed from the history and applied to the forecast. The trees learn the remainder, such as the dip after a sale.
/// Thread-safe once all products are added.
/// </remarks>
internal sealed class OfferColumns
{
    /// <summary>The number of features.</summary>
    public const int Width = 7;

    private const int Fortnight = 14;
    private const int Month = 28;
    private const int LookbackDays = 56;

    private static readonly ExponentialDecay[] _memories = [new(7), new(Month), new(112)];

    private readonly Dictionary<string, CategoryDays> _categories = [];
    private readonly CategoryDays _shop = new();

    /// <summary>Adds a product to the totals of its category and the shop.</summary>
    public void Add(DemandHistory product)
    {
        if (product.Offers.Length == 0)
        {
            return;
        }

        _shop.Add(product);
        if (product.Kind.Category is { } name)
        {
            _categories.TryAdd(name, new CategoryDays());
            _categories[name].Add(product);
        }
    }

    /// <summary>Writes the features for one origin, with neutral values for unknown ones.</summary>
    /// <param name="row">As long as <see cref="Width"/>.</param>
    /// <param name="product">The product.</param>
    /// <param name="days">Days of the history that are known; at least one.</param>
    public void Fill(Span<float> row, DemandHistory product, int days)
    {
        ReadOnlySpan<float> ordinary = [1, 1, 1, 1, 0, LookbackDays, 0];
        ordinary.CopyTo(row);
        if (product.Offers.Length == 0)
        {
            return;
        }

        var late = product.Offers.AsSpan(Math.Max(0, days - LookbackDays)..days);
        var today = late[^1];
        var category = product.Kind.Category is { } name ? _categories.GetValueOrDefault(name, _shop) : _shop;
        double Share(ExponentialDecay memory) =>
            category.OrdersUntil(today.Day, memory) / _shop.OrdersUntil(today.Day, memory);

        var share = Share(_memories[1]);
        row[0] = Ratio(Share(_memories[0]), share);
        row[1] = Ratio(share, Share(_memories[2]));
        row[2] = Ratio(today.ListPrice, category.MeanPriceOn(today.Day));
        FillRecent(row[3..], late);
    }

    // The list price relative to its mean, the four-week mean discount, days since a promotion, and event days.
    private static void FillRecent(Span<float> row, ReadOnlySpan<OfferDay> late)
    {
        var (prices, priced) = (0.0, 0);
        foreach (var offer in late)
        {
            var ago = late[^1].Day.DayNumber - offer.Day.DayNumber;
            (prices, priced) = (prices + offer.ListPrice, priced + (offer.ListPrice > 0 ? 1 : 0));
            row[1] += ago < Month ? offer.Discount / Month : 0;
            row[2] = offer.Discount > 0 ? Math.Min(ago, LookbackDays) : row[2];
            row[3] += ago < Fortnight && offer.IsEvent ? 1 : 0;
        }

        row[0] = Ratio(late[^1].ListPrice, prices / priced);
    }

    private static float Ratio(double value, double usual) => value > 0 && usual > 0 ? (float)(value / usual) : 1;
}
