using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Storage.Jobs;

namespace Ecom.Recommendation.Migrations;

/// <summary>Reads the catalogue from ingestion, for the fields that earlier releases did not store.</summary>
internal sealed class ProductFillJob(
    ProductFillStore store,
    IServiceProvider services,
    IConfiguration configuration,
    Leases leases,
    ILogger<ProductFillJob> logger) : LeasedJob("product-fill", TimeSpan.FromSeconds(30), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (configuration["Services:Ingestion"] is null
            || await store.FindIncompleteAsync(cancellation) is not { } began)
        {
            return;
        }

        await foreach (var page in services.GetRequiredService<MessageLog>().ReadProductsAsync(null, cancellation))
        {
            foreach (var message in page.Messages)
            {
                await store.FillAsync(message.As<ProductChanged>(), cancellation);
            }
        }

        await store.CompleteFillAsync(began, cancellation);
    }
}
