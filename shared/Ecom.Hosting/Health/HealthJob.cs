using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Health;

/// <summary>Runs the health checks for the log and the metrics. The framework's timer cannot sleep.</summary>
/// <remarks>
/// A server that fails ends the sleep, because its watch reports that. The first run waits for one period, so that a
/// starting service has started its consumers.
/// </remarks>
internal sealed class HealthJob(
    HealthCheckService health,
    HealthChangeLogger changes,
    IOptions<HealthCheckPublisherOptions> options) : Job(options.Value.Period)
{
    protected override TimeSpan IdleInterval => TimeSpan.FromMinutes(2);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (await WaitAsync(stoppingToken))
        {
            await PublishAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task PublishAsync(CancellationToken cancellation)
    {
        var report = await health.CheckHealthAsync(options.Value.Predicate, cancellation)
            .WaitAsync(options.Value.Timeout, cancellation);
        changes.LogChanges(report);
        HealthMetrics.Record(report);
    }
}
