using System.Text.Json;
using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Sales;
using Ecom.Storage.Postgres;
using Npgsql;
using ServiceCalibration = Ecom.Forecasting.Algorithms.Inventory.ServiceCalibration;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores what the last run learnt about the whole shop in the table <c>shop_estimates</c>.</summary>
internal sealed class ShopEstimateStore(NpgsqlDataSource database)
{
    public Task SaveAsync(
        MeasuredGrowth? growth, ServiceCalibration? service, ShopTotal total, CancellationToken cancellation)
    {
        const string Sql = """
            insert into shop_estimates (growth, service, whole_shop_factors)
            values (@growthJson::jsonb, @serviceJson::jsonb, @Factors)
            on conflict (single) do update
            set growth = excluded.growth, service = excluded.service, whole_shop_factors = excluded.whole_shop_factors
            """;

        var (growthJson, serviceJson) = (JsonSerializer.Serialize(growth), JsonSerializer.Serialize(service));
        return database.ExecuteAsync(Sql, new { growthJson, serviceJson, total.Factors }, cancellation);
    }

    public Task SaveDiscountShareAsync(double share, CancellationToken cancellation) => database.ExecuteAsync(
        """
        insert into shop_estimates (discount_share) values (@share)
        on conflict (single) do update set discount_share = @share
        """,
        new { share },
        cancellation);

    /// <summary>Returns the share of a planned price that customers usually pay.</summary>
    public Task<double> ReadPaidShareAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<double>($"select {DiscountQuery.PaidShare}", null, cancellation);

    /// <summary>Returns the factors that add new products and bulk orders to the sum of the forecasts.</summary>
    public async Task<ShopTotal> ReadTotalAsync(CancellationToken cancellation) => new(
        await database.ExecuteScalarAsync<double[]>("select whole_shop_factors from shop_estimates", null, cancellation)
            ?? [],
        Growth: null);

    public Task<MeasuredGrowth?> FindGrowthAsync(CancellationToken cancellation) =>
        FindAsync<MeasuredGrowth>("select growth from shop_estimates", cancellation);

    public Task<ServiceCalibration?> FindServiceAsync(CancellationToken cancellation) =>
        FindAsync<ServiceCalibration>("select service from shop_estimates", cancellation);

    private async Task<T?> FindAsync<T>(string sql, CancellationToken cancellation) =>
        JsonSerializer.Deserialize<T>(await database.ExecuteScalarAsync<string>(sql, null, cancellation) ?? "null");
}

/// <summary>A shop's yearly growth. A factor of 1.2 means 20% more.</summary>
/// <param name="Observed">The factor between the last half year and the same months a year before, or null.</param>
/// <param name="Expected">The factor from the last year to the forecast of the coming one.</param>
/// <param name="Products">The number of products and groups in that forecast.</param>
internal sealed record MeasuredGrowth(double? Observed, double Expected, int Products);
