using System.Text;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Recommendation.Products;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Training.Products;

/// <summary>
/// Stores product attributes in the table <c>products</c>, so that models can recommend products without interactions.
/// </summary>
internal sealed class CatalogueStore(NpgsqlDataSource database)
{
    private const string Upsert = """
        insert into products (
            product_id, version, name, brand, category, price, active, group_id, group_name, currency,
            other_categories, attributes, details, description_terms, content_version, listed, listing_version)
        select product_id, version, name, brand, category, price, active, group_id, group_name, currency,
            other_categories, attributes, details::json, description_terms, version, listed, version
        from json_to_recordset(@rows::json) as sent (
            product_id text, version bigint, name text, brand text, category text, price bigint, active boolean,
            group_id text, group_name text, currency text, other_categories text[], attributes text[], details text,
            description_terms int[], listed boolean)
        order by product_id
        on conflict (product_id) do update
        set version = excluded.version, name = excluded.name, brand = excluded.brand, category = excluded.category,
            price = excluded.price, active = excluded.active, group_id = excluded.group_id,
            group_name = excluded.group_name, currency = excluded.currency,
            other_categories = excluded.other_categories, attributes = excluded.attributes, details = excluded.details,
            description_terms = excluded.description_terms, content_version = excluded.version,
            listed = excluded.listed, listing_version = excluded.version
        where products.version <= excluded.version
            and least(products.content_version, products.listing_version) < excluded.version
        """;

    private readonly MessageBatcher<ProductChanged> _batches = UpsertBatches.Create<ProductChanged>(
        product => product.ProductId, (products, cancellation) => WriteAsync(database, products, cancellation));

    /// <summary>Stores a product together with others that arrive at the same time.</summary>
    public Task UpsertAsync(ProductChanged product, CancellationToken cancellation) =>
        _batches.WriteAsync(product, cancellation);

    /// <summary>Every product, by id.</summary>
    public async Task<IReadOnlyList<CatalogueProduct>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, version, name, brand, category, price, currency, active, listed, group_id, group_name,
                other_categories, attributes, convert_to(details::text, 'UTF8') as details, description_terms
            from products
            order by product_id collate "C"
            """;

        return await database.QueryAsync<CatalogueProduct>(Sql, null, cancellation);
    }

    private static Task WriteAsync(
        NpgsqlDataSource database, IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        var rows = JsonRows.Serialize(products.Select(CatalogueProduct.From).Select(entry => new
        {
            entry.ProductId,
            entry.Version,
            entry.Name,
            entry.Brand,
            entry.Category,
            entry.Price,
            entry.Active,
            entry.Listed,
            entry.GroupId,
            entry.GroupName,
            entry.Currency,
            entry.OtherCategories,
            entry.Attributes,
            Details = Encoding.UTF8.GetString(entry.Details!),
            entry.DescriptionTerms,
        }));
        return database.ExecuteAsync(Upsert, new { rows }, cancellation);
    }
}
