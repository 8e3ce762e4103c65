using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.Algorithms.Trees;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Suppliers;
using Ecom.Forecasting.Variants;

namespace Ecom.Forecasting.Demand;

/// <summary>The models that all products of a shop share.</summary>
/// <param name="Prices">The response of demand to price.</param>
/// <param name="Demand">The uncertainty and the trained methods, or null if they have not been learnt.</param>
internal sealed record SharedModels(PriceResponses Prices, DemandModel? Demand)
{
    private const double MaxBulkShare = 0.02;

    public static SharedModels None { get; } = new(PriceResponses.None, null);

    /// <summary>The effects of events.</summary>
    public EventEffects Events { get; init; } = EventEffects.None;

    /// <summary>The size curves of the categories.</summary>
    public CategoryCurves Curves { get; init; } = new();

    /// <summary>The shop's growth and seasons, and how far each cause came true in its past.</summary>
    public ShopDemandModel Shop { get; init; } = ShopDemandModel.None;

    /// <summary>The shop's units divided by those without bulk orders, which no product's forecast has.</summary>
    public double BulkFactor { get; init; } = 1;

    /// <summary>The number of products and groups that are forecast.</summary>
    public int Products { get; init; }

    /// <summary>Learns the models from all products.</summary>
    /// <param name="read">Reads the products, group by group. It is called once for each pass.</param>
    /// <param name="shop">The shop's daily data.</param>
    /// <param name="origin">The last complete day.</param>
    /// <param name="options">The length of back-tests and the default supply terms.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public static async Task<SharedModels> LearnAsync(
        Func<IAsyncEnumerable<ProductHistory>> read,
        ShopDays shop,
        DateOnly origin,
        ForecastingOptions options,
        CancellationToken cancellation)
    {
        var responses = new PriceResponseTrainer { TrustsFewOccasions = shop.Calendar.HasPromotions(shop.Lines.Keys) };
        await foreach (var product in read().Where(one => one is { IsGone: false, Series.Days: [_, ..] }))
        {
            var past = shop.Calendar.PricesOn(product.Series.Days, product.Prices);
            responses.Add(
                product.Sales.ProductId,
                product.Prices.Category,
                product.Series.Units,
                Array.ConvertAll(past, price => price.Ratio),
                Array.ConvertAll(past, price => price.IsPromoted),
                product.Series.Days,
                product.Prices.Offer);
        }

        // The other passes use the demand that each product would have had at its list price.
        var known = await new SharedModels(responses.Fit(), null).LearnShopAsync(read(), shop, origin, cancellation);
        var learning = new DemandModelTrainer();
        var events = new EventLearning(shop.Events);
        var curves = new CategoryCurves();
        await foreach (var demand in GroupDemand
            .MergeAsync(read().Where(one => !one.IsGone), shop, known.Prices, curves)
            .ConvertAllAsync(one => new ProductDemand(one, shop, known, origin, known.Shop.Trust), cancellation))
        {
            learning.Add(demand.Usual);
            events.Add(demand.Adjusted.History.Units, demand.Adjusted.Days, demand.Usual.Kind.Category);
        }

        var backtestDays = new DemandPlanner(options.HorizonDays, options.BacktestOrigins).BacktestDays;
        return known with
        {
            Demand = learning.Fit(backtestDays, new OrderTerms(options, null, null).GetPolicy(origin)),
            Events = events.Fit(),
            Curves = curves,
        };
    }

    /// <summary>Returns the forecast of the whole shop, including its bulk orders.</summary>
    public ShopTotal GetTotal(ShopDays shop)
    {
        var total = shop.Bases.ShopIsRecent ? Shop.RecentTotal : Shop.Total;
        return total with { Factors = Array.ConvertAll(total.Factors, factor => factor * BulkFactor) };
    }

    /// <summary>Returns a product's sales on the shop's days, with the effect of each day's price.</summary>
    public DailyDemand GetDaily(ProductHistory product, ShopDays shop, DateOnly origin) =>
        DailySales.From(product, AtListPrice(product, shop), shop, origin);

    /// <summary>Returns the response of a history to its prices, or null if it is unknown or already removed.</summary>
    public PriceResponse? FindResponse(ProductHistory product) =>
        product.IsMerged ? null : Prices.Find(product.Sales.ProductId, product.Prices.Category);

    /// <summary>
    /// Returns the demand that a product would have had at today's list price, with the actual offers.
    /// </summary>
    public DemandHistory AtListPrice(ProductHistory product, ShopDays shop)
    {
        var (series, prices) = (product.Series, product.Prices);
        var past = shop.Calendar.PricesOn(series.Days, prices);
        var sold = new DemandHistory(series.Units, series.Orders, series.Shop)
        {
            Kind = new ProductKind(prices.Category, prices.Price),
            Offers =
            [
                .. series.Days.Select((day, at) => new OfferDay(
                    day,
                    (float)(past[at].List * prices.Price ?? 0),
                    (float)(1 - past[at].Promotion),
                    shop.Events.On(day, prices.Category) is not null) { SoldOut = product.SoldOutOn(at) }),
            ],
        };
        return FindResponse(product) is { } response
            ? sold.Without(Array.ConvertAll(past, price => response.FactorAt(price.Ratio, price.IsPromoted)))
            : sold;
    }

    private async Task<SharedModels> LearnShopAsync(
        IAsyncEnumerable<ProductHistory> products, ShopDays shop, DateOnly origin, CancellationToken cancellation)
    {
        if (shop.Lines.Count == 0)
        {
            return this;
        }

        var trainer = new ShopDemandTrainer(
            shop.FirstDay, shop.GetLines(origin.DayNumber - shop.FirstDay.DayNumber + 1));
        var (units, count, bulk) = (0.0, 0, new List<(int SetAside, long Usual)>());
        await foreach (var (product, daily) in GroupDemand.MergeAsync(products, shop, Prices)
            .Where(one => one.Series.Days[^1] <= origin)
            .ConvertAllAsync(one => (one, GetDaily(one, shop, origin)), cancellation))
        {
            var (sales, isForecast) = (product.Sales, product is { IsGone: false, IsRetired: false });
            trainer.Add(daily, ProductDemand.GetCategories(product), isForecast);
            (units, count) = (units + sales.Units.Sum(), count + (isForecast ? 1 : 0));
            bulk.AddRange(sales.UnitsSetAside > 0 ? [(sales.UnitsSetAside, sales.Units.Sum())] : []);
        }

        // A single huge order is no habit of the shop, so a product counts with little more than its usual sales.
        var habit = bulk.Sum(one => Math.Min(one.SetAside, one.Usual + (MaxBulkShare * units)));
        var model = await Pipeline.ConvertAsync([trainer], one => one.Fit(cancellation), cancellation);
        return this with { Shop = model[0], BulkFactor = 1 + (habit / Math.Max(1, units)), Products = count };
    }
}
