using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Pricing;
using Ecom.Algorithms.Trees;
using Ecom.Forecasting.Storage;

namespace Ecom.Forecasting.Demand;

/// <summary>What the products of a shop have in common.</summary>
/// <param name="Prices">How demand follows price.</param>
/// <param name="Demand">What products will sell; null before anything was learnt.</param>
internal sealed record ShopKnowledge(PriceResponses Prices, DemandModel? Demand)
{
    public static ShopKnowledge None { get; } = new(PriceResponses.None, null);

    /// <summary>What events do.</summary>
    public EventEffects Events { get; init; } = EventEffects.None;

    /// <summary>What a product would have sold at its list price of today and without events.</summary>
    public DemandHistory Usual(ProductHistory product, ShopDays shop)
    {
        var (listed, days) = (AtListPrice(product, shop.Calendar), product.Series.Days);
        return listed with
        {
            Units = shop.Events.Without(listed.Units, days, product.Prices.Category),
            Orders = shop.Events.Without(listed.Orders, days, product.Prices.Category),
            Shop = shop.Events.Without(listed.Shop, days, null),
        };
    }

    /// <summary>What a product would have sold at its list price of today.</summary>
    public DemandHistory AtListPrice(ProductHistory product, SalesCalendar calendar)
    {
        var (series, prices) = (product.Series, product.Prices);
        var sold = new DemandHistory(series.Units, series.Orders, series.Shop)
        {
            Kind = new ProductKind(prices.Category, prices.Price),
        };
        return Prices.For(product.Sales.ProductId, prices.Category) is { } response
            ? sold.Without(
            [
                .. series.Days.Select(
                    day => response.FactorAt(calendar.RatioOn(day, prices), calendar.WasPromotedOn(day, prices))),
            ])
            : sold;
    }
}

/// <summary>
/// Learns from all products, from scratch on each new day and when sales up to the last whole day, prices, categories,
/// or told promotions and events have changed.
/// </summary>
internal sealed class ShopModel(DemandReader demand, PriceStore prices, DemandForecaster forecaster)
{
    private (DateOnly Origin, long Lines, long Prices, int Promotions, (int, DateTimeOffset?) Events) _learntFrom;

    private ShopKnowledge _knowledge = ShopKnowledge.None;

    /// <param name="origin">Last whole day.</param>
    /// <param name="shop">The whole shop.</param>
    /// <param name="cancellation">Stops queries and learning.</param>
    public async Task<ShopKnowledge> LearnAsync(DateOnly origin, ShopDays shop, CancellationToken cancellation)
    {
        var state = (
            origin,
            shop.Lines.Values.Sum(),
            await prices.ReadFingerprintAsync(cancellation),
            shop.Calendar.Fingerprint,
            shop.Events.Version);
        if (state != _learntFrom)
        {
            var responses = new PriceLearning();
            await foreach (var product in ReadAsync(origin, shop, cancellation))
            {
                var series = product.Series;
                responses.Add(
                    product.Sales.ProductId,
                    product.Prices.Category,
                    series.Units,
                    [.. series.Days.Select(day => shop.Calendar.RatioOn(day, product.Prices))],
                    [.. series.Days.Select(day => shop.Calendar.WasPromotedOn(day, product.Prices))]);
            }

            // The second look sees what every product would have sold at its list price.
            var known = new ShopKnowledge(responses.Fit(), null);
            var learning = new DemandLearning();
            var events = new EventLearning(shop.Events);
            await foreach (var product in ReadAsync(origin, shop, cancellation))
            {
                learning.Add(known.Usual(product, shop));
                events.Add(
                    known.AtListPrice(product, shop.Calendar).Units, product.Series.Days, product.Prices.Category);
            }

            _knowledge = known with
            {
                Demand = learning.Fit(forecaster.JudgedDays, cancellation),
                Events = events.Fit(),
            };
            _learntFrom = state;
        }

        return _knowledge;
    }

    private IAsyncEnumerable<ProductHistory> ReadAsync(
        DateOnly origin, ShopDays shop, CancellationToken cancellation) =>
        demand.ReadAsync("", origin, shop, cancellation).SelectMany(batch => batch);
}
