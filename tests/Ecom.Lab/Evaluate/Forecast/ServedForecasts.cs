using Ecom.Algorithms.Demand;
using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Prices.History;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Seasons;
using Microsoft.Extensions.Options;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Runs the forecasting service's own code on a shop's past, with the default settings.</summary>
/// <param name="shop">The shop. Its sales are read again for each forecast, so a replay can change them.</param>
/// <param name="threads">The number of threads, which never changes a forecast.</param>
/// <param name="cancellation">Cancels the computation.</param>
internal sealed class ServedForecasts(ShopDemand shop, int threads, CancellationToken cancellation)
{
    // The maximum degree of parallelism in PLINQ.
    private const int MaxThreads = 512;
    private const int PricedLines = 9;

    private static readonly ForecastingOptions _options = new();
    private static readonly DemandForecaster _forecaster = new(Options.Create(_options));

    /// <summary>The models of the last forecast.</summary>
    public SharedModels Known { get; private set; } = SharedModels.None;

    /// <summary>The forecast of the whole shop that came with the last one.</summary>
    public ShopTotal Total { get; private set; } = new([], null);

    /// <summary>Learns from all products and forecasts them, as a run does.</summary>
    /// <param name="days">The number of days that are known.</param>
    /// <returns>The forecasts in the order of the shop's products, with null where there is none.</returns>
    public async Task<ProductForecast?[]> ForecastAsync(int days)
    {
        var origin = shop.FirstDay.AddDays(days - 1);
        var now = new DateTimeOffset(origin.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero);
        var (products, shopDays) = Read(days, origin);
        var active = new ActiveProducts(shopDays, origin);

        // Without a catalogue, a product is unknown until its first order.
        var listed = products.Where(one => one is not { Sales.Days: [], Prices.Changes: [], Launch: null });
        ProductHistory[][] all =
        [
            .. from members in AssortmentForecaster.Divide(listed)
               let isGone = !active.Contains(members)
               select Array.ConvertAll(members, one => one with { IsGone = isGone }),
        ];
        var known = await SharedModels.LearnAsync(
            all.SelectMany(group => group).ToAsyncEnumerable, shopDays, origin, _options, cancellation);
        (Known, Total) = (known, known.GetTotal(shopDays));
        var forecasts = all.Where(group => !group[0].IsGone).AsParallel()
            .WithDegreeOfParallelism(Math.Min(threads, MaxThreads))
            .WithCancellation(cancellation)
            .SelectMany(group => new AssortmentForecaster(_forecaster).Forecast(group, shopDays, known, origin, now))
            .ToDictionary(forecast => forecast.ProductId);
        return [.. shop.Products.Select(product => forecasts.GetValueOrDefault(product.Id))];
    }

    private (ProductHistory[] Products, ShopDays Shop) Read(int days, DateOnly origin)
    {
        var stored = new StoredSales(shop, Math.Max(0, days - _options.HistoryDays), days);
        ProductSales[] sales = [.. shop.Products.Select(stored.GetSales)];
        var lines = sales.SelectMany(product => product.Days.Zip(product.Orders))
            .AggregateBy(day => day.First, 0L, (sum, day) => sum + day.Second).ToDictionary();
        var (prices, calendar) = LearnPrices(origin);
        ProductHistory[] histories = [.. shop.Products.Zip(sales, ToHistory)];
        var groups = histories.ToLookup(product => product.Group ?? product.Sales.ProductId);
        return (
            [.. histories.Zip(shop.Products, (history, product) => history with { Launch = ToPlan(product.Launch) })],
            new ShopDays(lines, calendar)
            {
                UsualUnits = stored.UsualUnits,
                Events = new(shop.Events),
                Bases = new(shop.Bases),
            });

        LaunchPlan? ToPlan(Launch? launch) => launch is null ? null : new(launch, [.. groups[launch.SourceId ?? ""]]);

        ProductHistory ToHistory(ShopProduct product, ProductSales sold)
        {
            var isRetired = sold.LastDay <= origin;
            StockOut[] stockOuts = [.. stored.GetStockOuts(product)];
            var gaps = isRetired ? stockOuts.Append(new StockOut { ProductId = product.Id }) : stockOuts;
            var series = sold.Days is []
                ? DemandSeries.Empty
                : DemandSeries.From(sold, gaps, lines, origin, _options.HistoryDays);
            return new ProductHistory(sold, series, prices[product.Id], product.Supply, [])
            {
                Group = product.Group,
                Options = product.Options,
                FirstDay = product.FirstDay,
                StockOuts = stockOuts,
                IsRetired = isRetired,
            };
        }
    }

    public (Dictionary<string, ProductPrices> Prices, SalesCalendar Calendar) LearnPrices(DateOnly origin)
    {
        var first = origin.AddDays(1 - _options.HistoryDays);
        var paid = shop.Products.ToDictionary(product => product.Id, product => product.Paid);
        ProductPrices[] stated = [.. shop.Products.Select(product => GetPrices(product, origin.AddDays(1)))];
        new Random(1).Shuffle(stated);
        var history = new PriceHistory(shop.Promotions, first, origin);
        history.Add(stated, id => paid[id].Where(line => line.Day >= first && line.Day <= origin));
        var (observed, sales) = history.Fit();
        return (
            observed.UnionBy(stated, product => product.ProductId).ToDictionary(product => product.ProductId),
            new SalesCalendar(shop.Promotions, sales));
    }

    // Without a catalogue, the list price is the most common of the latest prices paid.
    private static ProductPrices GetPrices(ShopProduct product, DateOnly today)
    {
        PriceChange[] changes = [.. product.Prices.Where(change => change.Day <= today)];
        return new ProductPrices
        {
            ProductId = product.Id,
            Category = product.Category,
            Price = changes.LastOrDefault()?.Price ?? product.Paid.Where(line => line.Day < today).TakeLast(PricedLines)
                .GroupBy(line => line.Paid).MaxBy(lines => lines.Count())?.Key,
            GroupId = product.Group,
            Cost = product.Cost,
            Changes = changes,
        };
    }
}
