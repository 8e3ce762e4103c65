using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Storage;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>
/// Warns when the service was started with another base currency than its log began with, for example because a
/// variable is missing. It still starts: events that are refused for that can be replayed, those never received cannot.
/// </summary>
internal sealed class CurrencyCheck(NpgsqlDataSource database, Shop shop) : IHostedService, IHealthCheck
{
    private string? _stored;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        // The inner limit keeps a log without amounts from being read whole.
        const string Sql = """
            select currency
            from (select kind, body from events order by transaction_id, position limit 100000) oldest,
                substring(body from '"baseCurrency":"([A-Z]{3})"') as currency
            where kind in ('OrderPlaced', 'PaymentAttempted', 'ProductChanged') and currency is not null
            limit 1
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
                + $"To go back, start all services with Shop__BaseCurrency={_stored}."));
}
