using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Ecom.Storage.Redis;

/// <summary>Warns if Redis may evict keys or is doing so. It uses the last epoch reading and sends nothing.</summary>
internal sealed class EvictionCheck(RedisEpoch epochs, IOptions<RedisOptions> options) : IHealthCheck
{
    private const string Setting = "Redis:AssumeNoEviction";

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var reading = epochs.Last;
        var policy = reading?.Primaries.Select(one => one.Info.EvictionPolicy).FirstOrDefault(one => one is not null);
        var isUnknown = policy is null && reading?.Primaries.Any(one => one.Info["maxmemory_policy"] is null) == true;
        if (isUnknown && !options.Value.AssumeNoEviction)
        {
            return Task.FromResult(HealthCheckResult.Degraded(
                $"Redis does not report its maxmemory-policy. Allow INFO, or set {Setting} if it is noeviction."));
        }

        return Task.FromResult(policy is null ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded(
            reading!.IsShortOfMemory
                ? "Redis has evicted keys, and the rebuild is waiting for memory. Raise maxmemory."
                : $"Redis may evict keys, because maxmemory-policy is {policy}. Set it to noeviction."));
    }
}
