using Ecom.Contracts.Catalogue;
using Ecom.Forecasting.Sales;
using MassTransit;

namespace Ecom.Forecasting.Forecasts;

/// <summary>
/// Stores a product's name, price, stock and availability dates. The highest version wins, so it is idempotent.
/// </summary>
internal sealed class ProductChangedConsumer(StockStore stock, ForecastStore forecasts) : IConsumer<ProductChanged>
{
    public async Task Consume(ConsumeContext<ProductChanged> context)
    {
        if (await stock.UpsertAsync(context.Message, context.CancellationToken))
        {
            await forecasts.RequestFreshRunAsync(context.CancellationToken);
        }
    }
}
