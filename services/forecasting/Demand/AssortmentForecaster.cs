using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Variants;

namespace Ecom.Forecasting.Demand;

/// <summary>Forecasts products together with their groups and launches. It reads and stores nothing.</summary>
/// <param name="forecaster">Forecasts one series.</param>
/// <param name="logger">Records a product's failure, which then spares the others. Without it, failures throw.</param>
internal sealed partial class AssortmentForecaster(
    DemandForecaster forecaster, ILogger<AssortmentForecaster>? logger = null)
{
    private const string FallbackWarning = "The full forecast failed, so this one uses only the product's own sales, "
        + "without season, prices, group or launch. The service's log has the error.";

    /// <summary>Returns the forecasts in the products' order, without products that have nothing to go by.</summary>
    /// <param name="products">The products, with all variants of their groups.</param>
    /// <param name="shop">The shop's history.</param>
    /// <param name="known">The models learnt from all products.</param>
    /// <param name="origin">The last day of data that the forecasts use.</param>
    /// <param name="now">The time of the forecasts.</param>
    public ProductForecast[] Forecast(
        IReadOnlyList<ProductHistory> products, ShopDays shop, SharedModels known, DateOnly origin, DateTimeOffset now)
    {
        var batch = new Batch(forecaster, shop, known, origin, now);
        var plain = new Batch(forecaster, shop, SharedModels.None, origin, now);
        var forecasts = Divide(products)
            .SelectMany(members => TryForecast(batch, members) ?? members
                .SelectMany(one => TryForecast(plain, [one with { Launch = null }]) ?? [])
                .Select(forecast => forecast with { ChangeWarning = FallbackWarning }))
            .ToDictionary(forecast => forecast.ProductId);
        return [.. products.Select(one => forecasts.GetValueOrDefault(one.Sales.ProductId)).OfType<ProductForecast>()];
    }

    /// <summary>Returns the sets that are forecast together. A variant with a launch of its own stands alone.</summary>
    public static IEnumerable<ProductHistory[]> Divide(IEnumerable<ProductHistory> products) => products
        .GroupBy(one => (one.Group, one.Group is null ? one.Sales.ProductId : one.Launch?.Launch.Id))
        .Select(members => members.ToArray());

    // A stored NaN would break every list and total that includes the product.
    private static ProductForecast RequireFinite(ProductForecast forecast) =>
        double.IsFinite(forecast.Outlook!.GetVariance(forecast.Outlook.Units.Sum(), 0, 1)
            + forecast.High95.Sum() + forecast.OrderUpTo)
            ? forecast
            : throw new NotFiniteNumberException("The forecast is not a finite number.");

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not forecast {Product}")]
    private static partial void LogFailure(ILogger logger, Exception error, string product);

    private ProductForecast[]? TryForecast(Batch batch, ProductHistory[] members)
    {
        try
        {
            return [.. batch.Forecast(members).Select(RequireFinite)];
        }
        catch (Exception error) when (logger is not null && error is not OutOfMemoryException)
        {
            LogFailure(logger, error, members[0].Sales.ProductId);
            return null;
        }
    }

    private sealed class Batch(
        DemandForecaster forecaster, ShopDays shop, SharedModels known, DateOnly origin, DateTimeOffset now)
    {
        public IEnumerable<ProductForecast> Forecast(ProductHistory[] members)
        {
            foreach (var pinned in members.Where(one => !one.IsRetired).GroupBy(one => one.Method))
            {
                var group = members is [{ Launch: null }] ? null : Estimate(members, pinned.Key);
                foreach (var product in pinned.Where(one => group is not null || one.Series.Days.Length > 0))
                {
                    var forecast = group is null
                        ? forecaster.Forecast(product, shop, known, origin, now)
                        : group.Split(
                            product, Explain(product), GetPlan(product, group), forecaster.Options.HorizonDays);
                    yield return YearComparison.AddWarning(
                        forecast, product, 1 + shop.PlannedGrowth?.Rate ?? known.Shop.Total.Growth ?? 1);
                }
            }
        }

        private Explanation Explain(ProductHistory product) => product.Series.Days is []
            ? Explanation.None
            : RecentSales.Explain(product, known.GetDaily(product, shop, origin), shop);

        private SalesPlan GetPlan(ProductHistory product, GroupForecast group) =>
            new(product, shop, known, forecaster.Options, origin, now, group.GetOutlook(product.Sales.ProductId));

        private GroupForecast? Estimate(ProductHistory[] members, string? method) =>
            (members[0].Launch is { } plan ? EstimateLaunch(members, plan, method) : null)
                ?? EstimateFromSales(members, method);

        private GroupForecast? EstimateFromSales(ProductHistory[] members, string? method) =>
            new GroupDemand(members, shop, known.Prices, known.Curves, origin) is { HasSales: true } demand
                ? new GroupForecast(
                    demand, forecaster.Forecast(demand.History with { Method = method }, shop, known, origin, now))
                : null;

        // An old collection ends at its clearance price, but its successor does not start there.
        private ProductHistory AtUsualPrice(ProductHistory product)
        {
            var past = shop.Calendar.PricesOn([.. product.Series.Days.TakeLast(364)], product.Prices);
            var median = past.Select(price => price.List).Order().ElementAtOrDefault(past.Length / 2);
            return median > 1
                ? product with { Prices = product.Prices with { Price = (long?)(product.Prices.Price * median) } }
                : product;
        }

        private GroupForecast? EstimateLaunch(ProductHistory[] members, LaunchPlan plan, string? method)
        {
            var (launch, id) = (plan.Launch, plan.Launch.SourceId);
            var origins = Divide(plan.Source.Select(one => AtUsualPrice(one) with { IsModel = true }))
                .FirstOrDefault(set => set.Any(one => one.Group == id || one.Sales.ProductId == id));
            var source = origins is null ? null : Estimate(origins, origins is [var only] ? only.Method : null);
            if (source is null && launch.Units is null)
            {
                return null;
            }

            var demand = new GroupDemand(
                members, shop, known.Prices, known.Curves, origin, launch.FirstDay, source?.Demand);
            var history = demand.History with { Method = method, SeasonSource = source?.SeasonSource };
            var forecast = LaunchForecast.Blend(
                launch,
                origins?[0].Group == id ? source?.Total.Outlook : source?.GetOutlook(id!),
                demand,
                demand.HasSales ? forecaster.Forecast(history, shop, known, origin, now) : null,
                launch.FirstDay > origin ? EstimateFromSales(members, method)?.Total.Outlook : null,
                origin);
            return new GroupForecast(demand, forecast) { SeasonSource = history.SeasonSource ?? history };
        }
    }
}
