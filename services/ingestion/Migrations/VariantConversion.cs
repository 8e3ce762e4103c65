using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Ingestion.Migrations;

/// <summary>Ties the product ids that connectors stored by product to the variants of the stored version.</summary>
internal sealed class VariantConversion(NpgsqlDataSource database, ConnectorStore connectors) : IConversion
{
    public const string Name = "variants";

    private const string Products = """
        select substr(key, 9) from connector_objects
        where connector_id = @Id and key like 'product:%' and value not like '%"Variants":{%'
        """;

    private const string Release = """
        update connector_objects set value = '""' where key like 'seller:%' and value not like '"variant %'
        """;

    public async Task ConvertAsync(CancellationToken cancellation)
    {
        foreach (var connector in await connectors.ListAsync(cancellation))
        {
            var products = await database.QueryAsync<string>(Products, new { connector.Id }, cancellation);
            foreach (var ids in products.Chunk(500))
            {
                var objects = new VendorObjectCache(database, connector.Id);
                foreach (var id in ids)
                {
                    await ConvertAsync(connector.Protocol.Vendor, objects, id, cancellation);
                }

                await using var connection = await database.OpenConnectionAsync(cancellation);
                await objects.SaveAsync(connection, cancellation);
            }
        }

        await database.ExecuteAsync(Release, null, cancellation);
    }

    private static async Task ConvertAsync(
        Vendor vendor, VendorObjectCache objects, string id, CancellationToken cancellation)
    {
        if (await objects.FindAsync<KnownProduct>($"product:{id}", cancellation)
            is not { Json: { } json, Variants: null } product)
        {
            return;
        }

        var options = new VendorOptions
        {
            Now = product.UpdatedAt,
            Parent = (await objects.FindAsync<KnownProduct>($"product:{json.Id("parent_id")}", cancellation))?.Json,
            Currency = await objects.FindAsync<string>("currency", cancellation),
        };
        var variants = VendorMapping.Read(vendor, VendorResource.Product, json, options).ProductIds
            .IntersectBy(product.ProductIds, one => one.Value).ToDictionary();
        objects.Set($"product:{id}", product with { Variants = variants });
        foreach (var (variant, productId) in variants)
        {
            objects.Set($"variant:{variant}", productId);
            var key = ProductIdentities.GetSellerKey(productId);
            if (await objects.FindAsync<string>(key, cancellation) == id)
            {
                objects.Set(key, $"variant {variant}");
            }
        }
    }
}
