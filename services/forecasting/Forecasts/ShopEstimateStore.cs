using System.Text.Json;
using Ecom.Algorithms.Seasons;
using Ecom.Storage.Postgres;
using Npgsql;
using ServiceCalibration = Ecom.Algorithms.Inventory.ServiceCalibration;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores what the last run learnt about the whole shop in the table <c>shop_estimates</c>.</summary>
internal sealed class ShopEstimateStore(NpgsqlDataSource database)
{
    public Task SaveAsync(MeasuredGrowth? growth, ServiceCalibration? service, CancellationToken cancellation)
    {
        const string Sql = """
            insert into shop_estimates (growth, service) values (@growth::jsonb, @service::jsonb)
            on conflict (single) do update set growth = excluded.growth, service = excluded.service
            """;

        var row = new { growth = JsonSerializer.Serialize(growth), service = JsonSerializer.Serialize(service) };
        return database.ExecuteAsync(Sql, row, cancellation);
    }

    public Task<MeasuredGrowth?> FindGrowthAsync(CancellationToken cancellation) =>
        FindAsync<MeasuredGrowth>("select growth from shop_estimates", cancellation);

    public Task<ServiceCalibration?> FindServiceAsync(CancellationToken cancellation) =>
        FindAsync<ServiceCalibration>("select service from shop_estimates", cancellation);

    private async Task<T?> FindAsync<T>(string sql, CancellationToken cancellation) =>
        JsonSerializer.Deserialize<T>(await database.ExecuteScalarAsync<string>(sql, null, cancellation) ?? "null");
}
