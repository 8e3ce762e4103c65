using Ecom.Forecasting.Api;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>
/// Stores the methods that planners have fixed in the table <c>fixed_methods</c>. A change marks the forecast as stale.
/// </summary>
internal sealed class FixedMethodStore(NpgsqlDataSource database)
{
    /// <summary>Returns the fixed methods of the given products, by product ID.</summary>
    public async Task<IReadOnlyDictionary<string, FixedMethod>> ReadAsync(
        string[] productIds, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<FixedMethod>(
            "select * from fixed_methods where product_id = any(@productIds)", new { productIds }, cancellation);
        return rows.ToDictionary(row => row.ProductId, StringComparer.Ordinal);
    }

    /// <summary>Sets or replaces a product's fixed method.</summary>
    public Task SaveAsync(FixedMethod method, CancellationToken cancellation)
    {
        const string Sql = """
            with saved as (
                insert into fixed_methods (product_id, method, updated_at, updated_by)
                values (@ProductId, @Method, @UpdatedAt, @UpdatedBy)
                on conflict (product_id) do update
                set method = excluded.method, updated_at = excluded.updated_at, updated_by = excluded.updated_by
                returning product_id
            )
            insert into stale_forecasts (product_id) select product_id from saved
            """;

        return GetRow(method.ProductId).ChangeAsync(database, Sql, method, cancellation);
    }

    /// <summary>Removes a product's fixed method, so that it gets the default one again.</summary>
    public Task DeleteAsync(string productId, CancellationToken cancellation)
    {
        const string Sql = """
            with deleted as (delete from fixed_methods where product_id = @productId returning product_id)
            insert into stale_forecasts (product_id) select product_id from deleted
            """;

        return GetRow(productId).ChangeAsync(database, Sql, new { productId }, cancellation);
    }

    private static AuditedRow GetRow(string productId) => new(
        $"product:{productId}",
        "select method from fixed_methods where product_id = @productId");
}
