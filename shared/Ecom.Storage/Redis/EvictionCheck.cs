using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Storage.Redis;

/// <summary>Warns if Redis may evict keys or is doing so. It uses the last epoch reading and sends nothing.</summary>
internal sealed class EvictionCheck(RedisEpoch epochs) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var reading = epochs.Last;
        var policy = reading?.Primaries.Select(one => one.Info.EvictionPolicy).FirstOrDefault(one => one is not null);
        return Task.FromResult(policy is null ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded(
            reading!.IsShortOfMemory
                ? "Redis has evicted keys, and the rebuild is waiting for memory. Raise maxmemory."
                : $"Redis may evict keys, because maxmemory-policy is {policy}. Set it to noeviction."));
    }
}
