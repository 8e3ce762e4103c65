using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Storage;

/// <summary>
/// Whether Redis answers. A service with a fallback stays ready without it, or a load balancer would drop all replicas
/// at once. Redis must have answered once, though: a replica with a wrong address must not replace a working one.
/// </summary>
internal sealed class RedisCheck(IConnectionMultiplexer redis, bool hasFallback) : IHealthCheck
{
    // Load balancers often wait for only a second.
    private static readonly TimeSpan _patience = TimeSpan.FromMilliseconds(500);

    private volatile bool _hasAnswered;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var isOptional = hasFallback && _hasAnswered;
        try
        {
            var latency = await redis.GetDatabase().PingAsync()
                .WaitAsync(isOptional ? _patience : Timeout.InfiniteTimeSpan, cancellationToken);
            _hasAnswered = true;
            return HealthCheckResult.Healthy(data: new Dictionary<string, object>
            {
                ["latencyMs"] = latency.TotalMilliseconds,
            });
        }
        catch (Exception error) when (isOptional && error is RedisException or TimeoutException)
        {
            return HealthCheckResult.Degraded("Redis is down or slow; the service answers without it.", error);
        }
    }
}
