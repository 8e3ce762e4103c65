using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Ecom.Hosting.Health;

/// <summary>
/// Reports failing background jobs. Causes appear only in the log, because the health endpoint needs no key.
/// </summary>
internal sealed class JobCheck(IEnumerable<IHostedService> work) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var failures = work.OfType<IMonitoredJob>().Select(job => job.Failure).OfType<string>().ToArray();
        return Task.FromResult(failures.Length == 0
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded($"{string.Join(' ', failures)} The service's log says why."));
    }
}
