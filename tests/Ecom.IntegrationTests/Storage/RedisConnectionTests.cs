using Ecom.Hosting;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

public sealed class RedisConnectionTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task The_reconnect_delay_does_not_depend_on_the_timeout()
    {
        var redis = await backends.StartOwnRedisAsync();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Configuration["ConnectionStrings:Redis"] = redis.Configuration + ",connectTimeout=600000";
        builder.Services.AddSingleton(new ServiceIdentity("connecting"));
        await using var service = builder.AddRedis().Build();
        var connection = service.Services.GetRequiredService<IConnectionMultiplexer>();
        var sockets = connection.GetCounters().Interactive.SocketCount;

        await redis.KillAsync();
        await Eventually.BeTrueAsync(() => Task.FromResult(!connection.IsConnected));

        // The first attempt follows the loss immediately and must find no server, so wait for the second.
        await Eventually.BeTrueAsync(() => connection.GetCounters().Interactive.SocketCount >= sockets + 2);
        await redis.StartAsync();

        await Eventually.BeTrueAsync(() => Task.FromResult(connection.IsConnected));
    }

    [Fact]
    public async Task Only_a_service_with_a_fallback_that_has_reached_Redis_once_stays_ready_without_it()
    {
        var redis = await backends.StartOwnRedisAsync();
        var options = ConfigurationOptions.Parse(redis.Configuration);
        options.BacklogPolicy = BacklogPolicy.FailFast;
        await using var connection = await ConnectionMultiplexer.ConnectAsync(options);
        var (tolerant, dependent) = (new RedisCheck(connection, true), new RedisCheck(connection, false));
        Assert.Equal(HealthStatus.Healthy, (await tolerant.CheckHealthAsync(new())).Status);
        Assert.Equal(HealthStatus.Healthy, (await dependent.CheckHealthAsync(new())).Status);

        await redis.KillAsync();

        Assert.Equal(HealthStatus.Degraded, (await tolerant.CheckHealthAsync(new())).Status);
        await Assert.ThrowsAnyAsync<RedisException>(() => dependent.CheckHealthAsync(new()));
        await Assert.ThrowsAnyAsync<RedisException>(() => new RedisCheck(connection, true).CheckHealthAsync(new()));
    }
}
