using Ecom.Hosting;
using Ecom.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>Configures Redis for a service.</summary>
public static class RedisExtensions
{
    /// <summary>
    /// Adds the connection for <c>ConnectionStrings:Redis</c>. It reconnects automatically, and Redis need not be up at
    /// startup.
    /// </summary>
    /// <param name="builder">The service.</param>
    /// <param name="hasFallback">
    /// Whether the service can respond without Redis and therefore stays ready during an outage.
    /// </param>
    /// <exception cref="InvalidOperationException">When the connection string is not configured.</exception>
    public static WebApplicationBuilder AddRedis(this WebApplicationBuilder builder, bool hasFallback = false)
    {
        var configured = builder.Configuration.GetConnectionString("Redis")
            ?? throw new InvalidOperationException("ConnectionStrings:Redis is not configured.");

        string? tlsFailure = null;
        builder.Services.AddSingleton<IConnectionMultiplexer>(services => ConnectionMultiplexer.Connect(
            CreateOptions(configured, services.GetRequiredService<ServiceIdentity>().Name, why => tlsFailure = why)));
        builder.Services.AddSingleton(services => new BulkRedis(
            services.GetRequiredService<IConnectionMultiplexer>(),
            CreateOptions(configured, $"{services.GetRequiredService<ServiceIdentity>().Name}-bulk")));
        builder.Services.AddSingleton<RedisEpoch>().AddSingleton<RedisCircuitBreaker>().AddHostedService<RedisWatch>();
        builder.Services.AddSingleton(services => new RedisCheck(
            services.GetRequiredService<IConnectionMultiplexer>(), hasFallback, () => tlsFailure));
        builder.Services.AddOptions<RedisOptions>().BindSettings(RedisOptions.Section);
        builder.Services.AddHealthChecks()
            .AddCheck<RedisCheck>("redis", tags: ["ready"])
            .AddCheck<EvictionCheck>("eviction", tags: ["ready"]);
        return builder;
    }

    private static ConfigurationOptions CreateOptions(
        string configured, string client, Action<string?>? onVerified = null)
    {
        var options = RedisAddress.Parse(configured, onVerified);
        options.AbortOnConnectFail = false;

        // By default each attempt waits for half the connection timeout, which is longer than Redis takes to restart.
        options.ReconnectRetryPolicy = new ExponentialRetry(500, 5000);

        // The client treats a rewrite of the append-only file as an admin command. See RedisPrimary.
        options.AllowAdmin = true;
        options.ClientName = client;
        return options;
    }
}
