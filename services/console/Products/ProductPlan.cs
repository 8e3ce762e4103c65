using Ecom.Console.Api;
using Ecom.Console.Stock;

namespace Ecom.Console.Products;

/// <summary>What the forecasting service knows of a product. A part is null if it knows nothing of it.</summary>
public sealed record ProductPlan(
    Forecast? Forecast,
    ProductPrices? Prices,
    ProductStock? Stock,
    ProjectedStock? Projection,
    IReadOnlyList<PurchaseLine> Orders,
    IReadOnlyList<Promotion> Promotions)
{
    /// <summary>The past and coming days, with the sales of last year.</summary>
    public Outlook? Outlook { get; init; }

    public static async Task<ProductPlan> LoadAsync(
        ServiceApi api, string id, DateOnly today, int days, CancellationToken cancellation)
    {
        var forecast = api.Forecasting($"v1/products/{id}/forecast").FindAsync<Forecast>(cancellation);
        var prices = api.Forecasting($"v1/products/{id}/prices?days={days}").FindAsync<ProductPrices>(cancellation);
        var stock = api.Forecasting($"v1/products/{id}/stock?days={days}").FindAsync<ProductStock>(cancellation);
        var ahead = api.Forecasting($"v1/products/{id}/stock-projection").FindAsync<ProjectedStock>(cancellation);
        var orders = api.Forecasting($"v1/purchasing/orders?open=true&productId={id}")
            .GetAllAsync<Purchase>(cancellation);
        var promotions = api.Forecasting($"v1/promotions?productId={id}&from={today.AddDays(-days)}")
            .GetAllAsync<Promotion>(cancellation);
        var outlook = api.Forecasting($"v1/outlook?by=day&productId={id}&pastDays={days}")
            .FindAsync<Outlook>(cancellation);
        await Task.WhenAll(outlook, forecast, prices, stock, ahead, orders, promotions);
        var lines = (await orders).SelectMany(order => order.Lines)
            .Where(line => line.ProductId == id && line.Outstanding > 0).OrderBy(line => line.ExpectedOn);
        return new(await forecast, await prices, await stock, await ahead, [.. lines], await promotions)
        {
            Outlook = await outlook,
        };
    }
}

/// <summary>A product's past, current and planned prices, in minor units of the shop's currency.</summary>
public sealed record ProductPrices(
    long? Price,
    long? NetPrice,
    long? Cost,
    PriceElasticity? Elasticity,
    ListPrice[] ListPrices,
    PlannedPrice[] Planned,
    PaidPrice[] Paid);

/// <summary>The percentage by which demand changes if the price rises by 1%.</summary>
public sealed record PriceElasticity(double Expected, double High95);

/// <summary>The list price from a past day on.</summary>
public sealed record ListPrice(DateOnly From, long? Price);

/// <summary>The list price from a coming day on.</summary>
public sealed record PlannedPrice(DateOnly FirstDay, long Price);

/// <summary>The mean price that customers paid on a day.</summary>
public sealed record PaidPrice(DateOnly Day, double Price);

/// <summary>A product's current stock and its recent days.</summary>
public sealed record ProductStock(int? Stock, StockDay[] Days, BundleUse[] Bundles);

/// <summary>The units of a part in a bundle.</summary>
public sealed record BundleUse(string BundleId, string ProductId, int Quantity);

/// <summary>The closing stock and the units sold on a day.</summary>
public sealed record StockDay(DateOnly Day, int? Stock, int Sold);
