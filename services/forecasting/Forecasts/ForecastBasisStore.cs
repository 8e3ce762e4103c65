using Ecom.Forecasting.Api;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores what planners base forecasts on in the table <c>forecast_bases</c>.</summary>
internal sealed class ForecastBasisStore(NpgsqlDataSource database)
{
    private const string Chosen = """
        product_id is not distinct from @ProductId::text and lower(category) is not distinct from lower(@Category::text)
        """;

    /// <summary>Returns all choices, the widest first.</summary>
    public Task<List<ForecastBasis>> ReadAsync(CancellationToken cancellation) => database.QueryAsync<ForecastBasis>(
        "select * from forecast_bases order by product_id nulls first, category nulls first", null, cancellation);

    /// <summary>Returns the id under which a product is forecast, which for a variant is that of its group.</summary>
    public async Task<string> GetKeyAsync(string productId, CancellationToken cancellation) =>
        await database.ExecuteScalarAsync<string>(
            "select group_id from products where product_id = @productId", new { productId }, cancellation)
                ?? productId;

    public Task SaveAsync(ForecastBasis choice, CancellationToken cancellation)
    {
        const string Sql = """
            insert into forecast_bases (product_id, category, basis, updated_at, updated_by)
            values (@ProductId, @Category, @Basis, @UpdatedAt, @UpdatedBy)
            on conflict (product_id, lower(category)) do update
            set basis = excluded.basis, updated_at = excluded.updated_at, updated_by = excluded.updated_by
            """;

        return GetRow(choice.ProductId, choice.Category).ChangeAsync(database, Sql, choice, cancellation);
    }

    /// <summary>Removes a choice, and returns whether there was one.</summary>
    public async Task<bool> DeleteAsync(string? productId, string? category, CancellationToken cancellation) =>
        await GetRow(productId, category).ChangeAsync(
            database, $"delete from forecast_bases where {Chosen}", new { productId, category }, cancellation) > 0;

    private static AuditedRow GetRow(string? productId, string? category) => new(
        productId is not null ? $"product:{productId}" : $"forecast-basis:{category ?? "shop"}",
        $"select basis from forecast_bases where {Chosen}");
}
