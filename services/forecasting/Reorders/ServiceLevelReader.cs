using Ecom.Forecasting.Forecasts;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Compares the requested service level with the shop's deliveries and with a replay of its sales.</summary>
internal sealed class ServiceLevelReader(
    NpgsqlDataSource database, ShopEstimateStore estimates, IOptions<ForecastingOptions> options, TimeProvider clock)
{
    public async Task<ServiceLevelReport> ReadAsync(CancellationToken cancellation)
    {
        // A product that waited for its first stock has not run out.
        const string Sql = """
            with deliveries as (
                select product_id, min(received_at) as received_at,
                       lag(min(received_at), 1, @since) over (partition by product_id order by min(received_at)) as last
                from stock_receipts where received_at > @since
                group by product_id, order_id having sum(units) > 0
            )
            select count(*)::int, avg((not exists (
                select from stock_outs
                where product_id = deliveries.product_id and in_stock_at is not null
                  and out_at <= received_at and coalesce(back_at > last, true)))::int)::float8
            from deliveries
            """;

        var (deliveries, achieved) = await database.QuerySingleOrDefaultAsync<(int, double?)>(
            Sql, new { since = clock.GetUtcNow().AddDays(-26 * 7) }, cancellation);
        ServiceCalibration? replay = await estimates.FindServiceAsync(cancellation) is { } found
            ? new(found.Deliveries, found.Uncalibrated, found.Calibrated, found.SafetyFactor, found.NextPointStock)
            : null;
        return new(options.Value.ServiceLevel, achieved, deliveries, replay);
    }
}
