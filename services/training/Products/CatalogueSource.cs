using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Recommendation.Products;

namespace Ecom.Training.Products;

/// <summary>Provides a run's catalogue. Facts that an earlier version did not store are read from ingestion.</summary>
internal sealed partial class CatalogueSource(
    CatalogueStore store, IServiceProvider services, ILogger<CatalogueSource> logger)
{
    public async Task<IReadOnlyList<CatalogueProduct>> ListAsync(CancellationToken cancellation)
    {
        if (await store.ListIncompleteAsync(cancellation) is { Count: > 0 } incomplete)
        {
            try
            {
                await FillAsync([.. incomplete], cancellation);
            }
            catch (Exception error) when (!cancellation.IsCancellationRequested)
            {
                // A model without them can be served too, and the next run tries again.
                LogIncomplete(error.Message);
            }
        }

        return await store.ListAsync(cancellation);
    }

    private async Task FillAsync(HashSet<string> ids, CancellationToken cancellation)
    {
        await foreach (var page in services.GetRequiredService<MessageLog>().ReadProductsAsync(null, cancellation))
        {
            var products = page.Messages.Select(one => one.As<ProductChanged>());
            await Task.WhenAll(
                products.Where(one => ids.Contains(one.ProductId)).Select(one => store.UpsertAsync(one, cancellation)));
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot read products from ingestion, so older ones may lack groups and attributes: {Reason}")]
    private partial void LogIncomplete(string reason);
}
