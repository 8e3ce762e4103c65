using Ecom.Api.Forecasting;
using Ecom.Console.Api;
using Ecom.Console.Stock;

namespace Ecom.Console.Products;

/// <summary>What the forecasting service knows of a product. A part is null if it knows nothing of it.</summary>
public sealed record ProductPlan(
    ForecastResponse? Forecast,
    PricesResponse? Prices,
    StockResponse? Stock,
    ProjectedStock? Projection,
    IReadOnlyList<PurchaseLine> Orders,
    IReadOnlyList<Promotion> Promotions)
{
    /// <summary>The past and coming days, with the sales of last year.</summary>
    public OutlookResponse? Outlook { get; init; }

    public static async Task<ProductPlan> LoadAsync(
        ServiceApi api, string id, DateOnly today, int days, CancellationToken cancellation)
    {
        var forecast = api.Forecasting($"v1/products/{id}/forecast").FindAsync<ForecastResponse>(cancellation);
        var prices = api.Forecasting($"v1/products/{id}/prices?days={days}").FindAsync<PricesResponse>(cancellation);
        var stock = api.Forecasting($"v1/products/{id}/stock?days={days}").FindAsync<StockResponse>(cancellation);
        var ahead = api.Forecasting($"v1/products/{id}/stock-projection").FindAsync<ProjectedStock>(cancellation);
        var orders = api.Forecasting($"v1/purchasing/orders?open=true&productId={id}")
            .GetAllAsync<Purchase>(cancellation);
        var promotions = api.Forecasting($"v1/promotions?productId={id}&from={today.AddDays(-days)}")
            .GetAllAsync<Promotion>(cancellation);
        var outlook = api.Forecasting($"v1/outlook?by=day&productId={id}&pastDays={days}")
            .FindAsync<OutlookResponse>(cancellation);
        await Task.WhenAll(outlook, forecast, prices, stock, ahead, orders, promotions);
        var lines = (await orders).SelectMany(order => order.Lines)
            .Where(line => line.ProductId == id && line.Outstanding > 0).OrderBy(line => line.ExpectedOn);
        return new(await forecast, await prices, await stock, await ahead, [.. lines], await promotions)
        {
            Outlook = await outlook,
        };
    }
}
