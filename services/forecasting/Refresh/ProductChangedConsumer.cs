using Ecom.Contracts.Catalogue;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Variants;
using Ecom.Storage.Orders;
using MassTransit;

namespace Ecom.Forecasting.Refresh;

/// <summary>
/// Stores a product's price, stock, availability, group and parts. The highest version wins, so it is idempotent.
/// </summary>
internal sealed class ProductChangedConsumer(
    StockStore stock, AssortmentStore assortment, BundleStore bundles, RunStore runs, ArrivingHistoryStore history)
    : IConsumer<ProductChanged>
{
    public async Task Consume(ConsumeContext<ProductChanged> context)
    {
        var (product, cancellation) = (context.Message, context.CancellationToken);
        var hasNewDates = await stock.UpsertAsync(product, cancellation);
        var (regrouped, wasBundle) = await assortment.SaveAsync(product, cancellation);
        var parts = wasBundle || product.Components?.Count > 0 ? await bundles.SaveAsync(product, cancellation) : [];
        string[] changed = [.. regrouped ?? [], .. parts];
        if (hasNewDates || (changed is not [] && await assortment.HasDemandAsync(changed, cancellation)))
        {
            await (product.Backfill
                ? history.RecordChangeAsync(cancellation)
                : runs.RequestFreshRunAsync(cancellation));
        }
    }
}
