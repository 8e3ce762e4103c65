using Ecom.Contracts.Catalogue;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Variants;
using Ecom.Messaging;
using Ecom.Messaging.Pages;

namespace Ecom.Forecasting.Refresh;

/// <summary>Writes changed products in batches, and requests a run if that affects their forecasts.</summary>
internal sealed class ProductWriter
{
    private readonly StockStore _stock;
    private readonly AssortmentStore _assortment;
    private readonly BundleStore _bundles;
    private readonly RunStore _runs;
    private readonly ArrivingHistoryStore _history;
    private readonly MessageBatcher<ProductChanged> _batches;

    public ProductWriter(
        StockStore stock, AssortmentStore assortment, BundleStore bundles, RunStore runs, ArrivingHistoryStore history)
    {
        (_stock, _assortment, _bundles, _runs, _history) = (stock, assortment, bundles, runs, history);
        _batches = UpsertBatches.Create<ProductChanged>(product => product.ProductId, WriteBatchAsync);
    }

    /// <summary>Writes a product together with others that arrive at the same time.</summary>
    public Task WriteAsync(ProductChanged product, CancellationToken cancellation) =>
        _batches.WriteAsync(product, cancellation);

    private async Task WriteBatchAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        foreach (var alike in products.GroupBy(product => product.Backfill))
        {
            if (await SaveAsync([.. alike], cancellation))
            {
                await (alike.Key ? _history.RequestAsync(cancellation) : _runs.RequestFreshRunAsync(cancellation));
            }
        }
    }

    // Returns whether any forecast is affected.
    private async Task<bool> SaveAsync(ProductChanged[] products, CancellationToken cancellation)
    {
        var hasNewDates = await _stock.UpsertAsync(products, cancellation);
        var (changed, wereBundles) = await _assortment.SaveAsync(products, cancellation);
        foreach (var bundle in products.Where(one => one.Components?.Count > 0 || wereBundles.Contains(one.ProductId)))
        {
            changed = [.. changed, .. await _bundles.SaveAsync(bundle, cancellation)];
        }

        return hasNewDates || (changed is not [] && await _assortment.HasDemandAsync(changed, cancellation));
    }
}
