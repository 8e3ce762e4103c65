using Ecom.Shops;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Ingestion.Operations;

/// <summary>
/// Warns if PostgreSQL disagrees about the time zone that the service started with. The API refuses such a zone, but a
/// variable or the shop's file can still name one.
/// </summary>
internal sealed class TimeZoneCheck(TimeZoneReader zones, Shop shop) : IHostedService, IHealthCheck
{
    private string? _zone;
    private string? _problem;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        _zone = shop.TimeZone.Id;
        _problem = await zones.FindProblemAsync(_zone, cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(_problem is null || _zone != shop.TimeZone.Id
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded(_problem));
}
