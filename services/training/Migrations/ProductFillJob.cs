using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Training.Products;
using Npgsql;

namespace Ecom.Training.Migrations;

/// <summary>Reads the catalogue from ingestion, for the facts that earlier releases did not store.</summary>
internal sealed class ProductFillJob(
    NpgsqlDataSource database,
    CatalogueStore store,
    IServiceProvider services,
    Leases leases,
    ILogger<ProductFillJob> logger) : LeasedJob("product-fill", TimeSpan.FromSeconds(30), leases, logger)
{
    private const string IsIncomplete = "least(content_version, listing_version) < version";

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        HashSet<string> ids =
        [
            .. await database.QueryAsync<string>(
                $"select product_id from products where {IsIncomplete}", null, cancellation),
        ];
        if (ids.Count == 0)
        {
            return;
        }

        await foreach (var page in services.GetRequiredService<MessageLog>().ReadProductsAsync(null, cancellation))
        {
            var products = page.Messages.Select(one => one.As<ProductChanged>());
            await Task.WhenAll(
                products.Where(one => ids.Contains(one.ProductId)).Select(one => store.UpsertAsync(one, cancellation)));
        }

        // Products that ingestion lacks stay as they are.
        await database.ExecuteAsync(
            $"update products set content_version = version, listing_version = version where {IsIncomplete}",
            null,
            cancellation);
    }
}
