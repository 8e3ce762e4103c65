using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Pricing;
using Ecom.Algorithms.Seasons;
using Ecom.Algorithms.Trees;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Seasons;
using Ecom.Forecasting.Suppliers;
using Ecom.Forecasting.Variants;

namespace Ecom.Forecasting.Demand;

/// <summary>The models that all products of a shop share.</summary>
/// <param name="Prices">The response of demand to price.</param>
/// <param name="Demand">The shared demand model, or null if none has been learnt.</param>
internal sealed record SharedModels(PriceResponses Prices, DemandModel? Demand)
{
    public static SharedModels None { get; } = new(PriceResponses.None, null);

    /// <summary>The effects of events.</summary>
    public EventEffects Events { get; init; } = EventEffects.None;

    /// <summary>The size curves of the categories.</summary>
    public CategoryCurves Curves { get; init; } = new();

    /// <summary>The yearly seasons, or null if the shop is younger than a year.</summary>
    public SeasonModel? Seasons { get; init; }

    /// <summary>The shop's growth, or null if it cannot be measured.</summary>
    public MeasuredGrowth? Growth { get; init; }

    /// <summary>Holds the products against the shop's total, or null if the shop has too few.</summary>
    public Reconciliation? Reconciliation { get; init; }

    /// <summary>The shop's sales divided by those of its forecasts, which lack new products and bulk orders.</summary>
    public double WholeShopFactor { get; init; } = 1;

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
        await foreach (var product in read().Where(one => one.Series.Days.Length > 0))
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
        var known = new SharedModels(responses.Fit(), null);
        if (SeasonalSales.CreateCalendar(shop, origin) is { } calendar)
        {
            var (seasons, growth) = (new SeasonTrainer(calendar), new GrowthEstimator());
            await foreach (var (product, sales) in GroupDemand.MergeAsync(read(), shop, known.Prices).ConvertAllAsync(
                one => (one, SeasonalSales.From(calendar, one, known.AtListPrice(one, shop), shop)), cancellation))
            {
                seasons.Add(sales, SeasonalSales.GetCategories(product));
                growth.Add(sales);
            }

            var traffic = SeasonalSales.GetTraffic(calendar, shop);
            known = known with { Seasons = seasons.Fit(traffic), Growth = growth.Fit() };
        }

        var learning = new DemandModelTrainer();
        var events = new EventLearning(shop.Events);
        var curves = new CategoryCurves();
        var total = new ShopTotal(shop, origin);
        await foreach (var (product, adjusted) in GroupDemand.MergeAsync(read(), shop, known.Prices, curves)
            .ConvertAllAsync(one => (one, known.WithoutSeason(one.SinceOnSale(shop), shop)), cancellation))
        {
            var (history, days, _, _) = adjusted;
            learning.Add(WithoutEvents(history, days, shop.Events));
            events.Add(history.Units, days, product.Prices.Category);
            total.Add(product);
        }

        var backtestDays = new DemandPlanner(options.HorizonDays, options.BacktestOrigins).BacktestDays;
        known = known with
        {
            Demand = learning.Fit(backtestDays, new OrderTerms(options, null, null).GetPolicy(origin)),
            Events = events.Fit(),
            Curves = curves,
        };
        return await total.FitAsync(known, cancellation);
    }

    /// <summary>
    /// Returns the demand model, unless the product has an off-season. The model would take a short season for a
    /// launch, and compare it with the shop's sales of that time.
    /// </summary>
    public DemandModel? FindDemandModel(ProductHistory product, AdjustedDemand usual) =>
        usual.Days.Length < product.Series.Days.Length || usual.Season?.IsAssumed is true ? null : Demand;

    /// <summary>Returns the response of a history to its prices, or null if it is unknown or already removed.</summary>
    public PriceResponse? FindResponse(ProductHistory product) =>
        product.IsMerged ? null : Prices.Find(product.Sales.ProductId, product.Prices.Category);

    /// <summary>Returns the demand at today's list price, without events and the yearly season.</summary>
    public AdjustedDemand Usual(ProductHistory product, ShopDays shop)
    {
        var adjusted = WithoutSeason(product, shop);
        return adjusted with { History = WithoutEvents(adjusted.History, adjusted.Days, shop.Events) };
    }

    /// <summary>Returns the levels of a product's last year on the scale of its usual demand, if they count.</summary>
    public LastYear? FindLastYear(ProductHistory product, ShopDays shop, AdjustedDemand usual) =>
        Seasons?.Calendar is not { } calendar ? null : LastYear.Find(
            SeasonalSales.From(calendar, product, AtListPrice(product, shop), shop),
            SeasonalSales.GetTraffic(calendar, shop),
            day => usual.FactorOn(calendar.First.AddDays(day)),
            Demand?.Volatility is { IsLearnt: true } volatility ? volatility.Level : 0);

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

    /// <summary>
    /// Replaces the event days of a history with the mean of the same weekday in the surrounding weeks.
    /// </summary>
    public static DemandHistory WithoutEvents(DemandHistory listed, DateOnly[] days, EventCalendar events) =>
        listed with
        {
            Units = events.Without(listed.Units, days, listed.Kind.Category),
            Orders = events.Without(listed.Orders, days, listed.Kind.Category),
            Shop = events.Without(listed.Shop, days, null),
        };

    private AdjustedDemand WithoutSeason(ProductHistory product, ShopDays shop)
    {
        var (listed, source) = (AtListPrice(product, shop), product.SeasonSource ?? product);
        if (Seasons is null)
        {
            return new(listed, product.Series.Days);
        }

        var sales = SeasonalSales.From(
            Seasons.Calendar, source, product.SeasonSource is null ? listed : AtListPrice(source, shop), shop);
        var adjusted = Seasons.Adjust(
            listed, product.Series.Days, product.IsEstimate, Seasons.Find(sales, SeasonalSales.GetCategories(source)));
        return Growth is { Expected: not 1 and var yearly }
            ? adjusted.WithoutGrowth(yearly, Seasons.Calendar.Origin)
            : adjusted;
    }
}
