using Ecom.Contracts.Catalogue;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Variants;
using Ecom.Messaging.Catalogue;
using Ecom.Messaging.Pages;

namespace Ecom.Forecasting.Refresh;

/// <summary>Writes changed products in batches, and requests a run if that affects their forecasts.</summary>
internal sealed class ProductWriter(
    StockStore stock, AssortmentStore assortment, BundleStore bundles, RunStore runs, ArrivingHistoryStore history)
    : CatalogueWriter
{
    protected override async Task WriteAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        foreach (var alike in products.GroupBy(product => product.Backfill))
        {
            if (await StoreAsync([.. alike], cancellation))
            {
                await (alike.Key ? history.RequestAsync(cancellation) : runs.RequestFreshRunAsync(cancellation));
            }
        }
    }

    // Returns whether any forecast is affected.
    private async Task<bool> StoreAsync(ProductChanged[] products, CancellationToken cancellation)
    {
        var hasNewDates = await stock.UpsertAsync(products, cancellation);
        var (changed, wereBundles) = await assortment.SaveAsync(products, cancellation);
        foreach (var bundle in products.Where(one => one.Components?.Count > 0 || wereBundles.Contains(one.ProductId)))
        {
            changed = [.. changed, .. await bundles.SaveAsync(bundle, cancellation)];
        }

        return hasNewDates || (changed is not [] && await assortment.HasDemandAsync(changed, cancellation));
    }
}
