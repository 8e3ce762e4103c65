using Ecom.Cli.Services;
using Ecom.Hosting;
using Ecom.Storage.Redis;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

/// <summary>A graceful Redis restart keeps the epoch. A restart that may have lost data does not.</summary>
public sealed class RedisShutdownTests(Backends backends) : IClassFixture<Backends>
{
    // On a busy machine, a slow server must not be treated as unavailable.
    private const string Timeouts = ",connectTimeout=60000,asyncTimeout=60000";

    [Fact]
    public async Task Only_a_server_stopped_after_its_last_writer_keeps_its_epoch()
    {
        var redis = await backends.StartOwnRedisAsync();
        var orderly = new RedisShutdownMarkers(redis.Configuration + Timeouts);
        var first = await EpochAsync(redis);

        for (var restart = 0; restart < 2; restart++)
        {
            Assert.True(await orderly.TryCloseAsync());
            await redis.StopAsync();
            await redis.StartAsync();
            Assert.True(await orderly.TryOpenAsync());
            Assert.Equal(first, await EpochAsync(redis));
        }

        // Once Redis is reopened, a crash may lose later writes.
        await redis.KillAsync();
        await redis.StartAsync();
        Assert.True(await orderly.TryOpenAsync());
        var afterCrash = await EpochAsync(redis);
        Assert.NotEqual(first, afterCrash);

        // Redis was not closed, so there may still have been a writer.
        await redis.StopAsync();
        await redis.StartAsync();
        Assert.True(await orderly.TryOpenAsync());
        Assert.DoesNotContain(await EpochAsync(redis), new[] { first, afterCrash });
    }

    [Fact]
    public async Task Lost_data_starts_a_new_epoch()
    {
        var redis = await backends.StartOwnRedisAsync();
        var orderly = new RedisShutdownMarkers(redis.Configuration + Timeouts);
        var first = await EpochAsync(redis);

        Assert.True(await orderly.TryCloseAsync());
        await redis.StopAsync();
        redis.DeleteFiles();
        await redis.StartAsync();
        Assert.True(await orderly.TryOpenAsync());

        Assert.NotEqual(first, await EpochAsync(redis));
    }

    // Stopping the system must still succeed.
    [Fact]
    public async Task A_read_only_or_unavailable_server_is_reported_and_does_not_block_a_stop()
    {
        var redis = await backends.StartOwnRedisAsync();
        var orderly = new RedisShutdownMarkers(redis.Configuration);
        _ = await EpochAsync(redis);
        await using (var admin = await ConnectionMultiplexer.ConnectAsync(
            redis.Configuration + Timeouts + ",allowAdmin=true"))
        {
            // Rejects every write, like a full disk.
            await admin.GetServers()[0].ConfigSetAsync("min-replicas-to-write", "1");
        }

        Assert.False(await orderly.TryCloseAsync());
        await redis.KillAsync();
        Assert.False(await orderly.TryCloseAsync());
    }

    // Reads the epoch both as decisions do, batched with their values, and as the monitor does.
    private static async Task<string> EpochAsync(OwnRedis redis)
    {
        await using var connection = await ConnectionMultiplexer.ConnectAsync(
            redis.Configuration + Timeouts + ",allowAdmin=true");
        var epochs = new RedisEpoch(connection, new ServiceIdentity("fraud"));
        var epoch = await epochs.ReadAsync();
        var batch = connection.GetDatabase().CreateBatch();
        var inBatch = epochs.ReadAsync(batch);
        batch.Execute();
        Assert.Equal(epoch, await inBatch);
        return epoch;
    }
}
