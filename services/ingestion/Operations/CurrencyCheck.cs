using Ecom.Shops;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;

namespace Ecom.Ingestion.Operations;

/// <summary>
/// Warns when the base currency differs from that of most recent amounts at startup, for example because a variable is
/// missing. The service still starts, because rejected events can be replayed while events that were never received are
/// lost.
/// </summary>
internal sealed class CurrencyCheck(NpgsqlDataSource database, Shop shop) : IHostedService, IHealthCheck
{
    private string? _stored;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // The inner limit avoids a full scan of a log that has no amounts.
        const string Sql = """
            select mode() within group (order by substring(body from '"baseCurrency":"([A-Z]{3})"'))
            from (
                select body
                from (select kind, body from events order by transaction_id desc, position desc limit 100000) newest
                where kind in ('OrderPlaced', 'PaymentAttempted', 'ProductChanged')
                limit 1000) amounts
            """;

        _stored = await database.ExecuteScalarAsync<string?>(Sql, null, cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(_stored is null || _stored == shop.BaseCurrency
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded(
                $"The base currency is {shop.BaseCurrency}, but earlier amounts are in {_stored}, so totals mix both. "
                + $"If that is a mistake, start with Shop__BaseCurrency={_stored} (in Compose: SHOP_BASE_CURRENCY)."));
}
