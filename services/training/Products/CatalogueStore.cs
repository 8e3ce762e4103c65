using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging.Catalogue;
using Ecom.Recommendation.Products;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Training.Products;

/// <summary>
/// Stores product attributes in the table <c>products</c>, so that models can recommend products without interactions.
/// </summary>
internal sealed class CatalogueStore(NpgsqlDataSource database) : CatalogueWriter
{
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

    protected override Task WriteAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        var (sql, rows) = ProductTable.Upsert(products.Select(CatalogueProduct.From).Select(entry => new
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
            Details = JsonElement.Parse(entry.Details),
            entry.DescriptionTerms,
        }));
        return database.ExecuteAsync(sql, new { rows }, cancellation);
    }
}
