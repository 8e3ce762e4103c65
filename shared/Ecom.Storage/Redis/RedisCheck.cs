using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>
/// Checks that Redis responds. A service with a fallback stays ready without it, because a load balancer would
/// otherwise drop all replicas together. Redis must have responded once, so that a replica with a wrong address cannot
/// replace a working one.
/// </summary>
internal sealed class RedisCheck(IConnectionMultiplexer redis, bool hasFallback, Func<string?>? getTlsFailure = null)
    : IHealthCheck
{
    // Load balancers often wait for only a second.
    private static readonly TimeSpan _timeout = TimeSpan.FromMilliseconds(500);

    // A slow Redis gets longer before a service becomes unready, but less than the five seconds that the console waits.
    private static readonly TimeSpan _maxTimeout = TimeSpan.FromSeconds(3);

    private volatile bool _hasResponded;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var isOptional = hasFallback && _hasResponded;
        try
        {
            var latency = await redis.GetDatabase().PingAsync(CommandFlags.DemandMaster)
                .WaitAsync(isOptional || !redis.IsConnected ? _timeout : _maxTimeout, cancellationToken);
            _hasResponded = true;
            return HealthCheckResult.Healthy(data: new Dictionary<string, object>
            {
                ["latencyMs"] = latency.TotalMilliseconds,
            });
        }
        catch (Exception error) when (getTlsFailure?.Invoke() is { } reason)
        {
            return new(isOptional ? HealthStatus.Degraded : HealthStatus.Unhealthy, reason, error);
        }
        catch (Exception error) when (isOptional && error is RedisException or TimeoutException)
        {
            return HealthCheckResult.Degraded("Redis is down or slow; the service runs without it.", error);
        }
        catch (TimeoutException error)
        {
            return HealthCheckResult.Unhealthy("Redis is down or slow, or its address or password is wrong.", error);
        }
    }
}
