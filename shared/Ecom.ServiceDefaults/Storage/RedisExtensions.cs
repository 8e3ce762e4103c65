using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Storage;

/// <summary>Redis for a service.</summary>
public static class RedisExtensions
{
    /// <summary>
    /// Adds the connection of <c>ConnectionStrings:Redis</c>, which reconnects by itself and need not be up at
    /// start.
    /// </summary>
    /// <param name="builder">The service.</param>
    /// <param name="hasFallback">Whether it answers without Redis, and so stays ready during an outage.</param>
    /// <exception cref="InvalidOperationException">When the connection string is not configured.</exception>
    public static WebApplicationBuilder AddRedis(this WebApplicationBuilder builder, bool hasFallback = false)
    {
        var configured = builder.Configuration.GetConnectionString("Redis")
            ?? throw new InvalidOperationException("ConnectionStrings:Redis is not configured.");

        builder.Services.AddSingleton<IConnectionMultiplexer>(services => ConnectionMultiplexer.Connect(
            OptionsOf(configured, services.GetRequiredService<ServiceIdentity>().Name)));
        builder.Services.AddSingleton(services => new BulkRedis(
            services.GetRequiredService<IConnectionMultiplexer>(),
            OptionsOf(configured, $"{services.GetRequiredService<ServiceIdentity>().Name}-bulk")));
        builder.Services.AddSingleton<RedisEpoch>();
        builder.Services.AddSingleton(
            services => new RedisCheck(services.GetRequiredService<IConnectionMultiplexer>(), hasFallback));
        builder.Services.AddHealthChecks().AddCheck<RedisCheck>("redis", tags: ["ready"]);
        return builder;
    }

    private static ConfigurationOptions OptionsOf(string configured, string client)
    {
        var options = ConfigurationOptions.Parse(configured);
        options.AbortOnConnectFail = false;

        // By default each attempt waits for half the connection timeout: longer than Redis takes to restart.
        options.ReconnectRetryPolicy = new ExponentialRetry(500, 5000);

        // The client counts among it that a file is rewritten: see RedisPrimary.
        options.AllowAdmin = true;
        options.ClientName = client;
        return options;
    }
}
