using Ecom.Contracts.Catalogue;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Training.Products;

/// <summary>
/// Stores product attributes in the table <c>products</c>, so that models can recommend products without interactions.
/// </summary>
internal sealed class CatalogueStore(NpgsqlDataSource database)
{
    public async Task UpsertAsync(ProductChanged product, CancellationToken cancellation)
    {
        const string Sql = """
            insert into products (product_id, version, name, brand, category, price, active)
            values (@ProductId, @Version, @Name, @Brand, @Category, @Price, @Active)
            on conflict (product_id) do update
            set version = excluded.version, name = excluded.name, brand = excluded.brand,
                category = excluded.category, price = excluded.price, active = excluded.active
            where products.version < excluded.version
            """;

        await database.ExecuteAsync(
            Sql,
            new
            {
                product.ProductId,
                product.Version,
                product.Name,
                product.Brand,
                product.Category,
                Price = product.Price?.BaseAmount,
                product.Active,
            },
            cancellation);
    }

    /// <summary>Every product, by id.</summary>
    public async Task<IReadOnlyList<CatalogueProduct>> ListAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, name, brand, category, price, active
            from products
            order by product_id collate "C"
            """;

        return await database.QueryAsync<CatalogueProduct>(Sql, null, cancellation);
    }
}
