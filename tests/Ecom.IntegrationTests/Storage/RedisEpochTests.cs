using Ecom.Hosting;
using Ecom.OnlineState;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

/// <summary>Losses are detected on servers that forbid commands or evict keys.</summary>
public sealed class RedisEpochTests(Backends backends) : IClassFixture<Backends>
{
    private readonly SetClock _clock = new(DateTimeOffset.UnixEpoch);

    [Theory]
    [InlineData("", CheckpointState.Behind)]
    [InlineData("rename-command INFO \"\"", CheckpointState.Behind)]
    [InlineData(OwnRedis.WithoutAdminCommands, CheckpointState.Missing)]
    public async Task A_restart_of_Redis_changes_the_epoch_and_a_new_replica_does_not(
        string settings, CheckpointState expected)
    {
        var redis = await backends.StartOwnRedisAsync(settings);
        await using var client = await ConnectAsync(redis);
        var epochs = CreateEpochs(client);
        var checkpoints = new CheckpointStore(client, epochs);
        var before = await epochs.ReadPrimariesAsync();
        Assert.True(await checkpoints.TrySaveAsync("position", 7, before));
        Assert.Equal(before.Epoch, await ReadInBatchAsync(client, epochs));
        Assert.Equal(before.Epoch, await CreateEpochs(client).ReadAsync());

        await redis.StopAsync();
        await redis.StartAsync();

        var after = await Eventually.ReadAsync(CreateEpochs(client).TryReadAsync, epoch => epoch is not null);
        Assert.Null(await ReadInBatchAsync(client, epochs));
        Assert.False(await checkpoints.TrySaveAsync("position", 8, before));
        Assert.Equal(expected, (await checkpoints.GetStatusAsync("position", before.Epoch, after!)).State);
    }

    [Fact]
    public async Task An_eviction_invalidates_a_surviving_checkpoint_even_after_a_restart()
    {
        var redis = await backends.StartOwnRedisAsync();
        await using var client = await ConnectAsync(redis);
        var epochs = CreateEpochs(client);
        var before = await epochs.ReadAsync();
        await redis.ExecuteAsync("SET", "position", new Checkpoint(7, before).ToString());

        await EvictOneAsync(redis, "volatile-lru");

        Assert.Null(await ReadInBatchAsync(client, epochs));
        Assert.NotEqual(before, await epochs.ReadAsync());
        await redis.StopAsync();
        await redis.StartAsync();
        var after = await Eventually.ReadAsync(CreateEpochs(client).TryReadAsync, epoch => epoch is not null);
        var status = await new CheckpointStore(client, epochs).GetStatusAsync("position", before, after!);
        Assert.Equal(CheckpointState.Missing, status.State);
    }

    [Theory]
    [InlineData("volatile-lru")]
    [InlineData("allkeys-lru")]
    public async Task Rebuilds_wait_longer_after_each_eviction(string policy)
    {
        var redis = await backends.StartOwnRedisAsync();
        await using var client = await ConnectAsync(redis);
        var epochs = CreateEpochs(client);
        foreach (var seconds in new[] { 30, 60, 120 })
        {
            await EvictOneAsync(redis, policy);
            var evicted = await epochs.ReadPrimariesAsync();
            _clock.Now += TimeSpan.FromSeconds(seconds - 1);
            Assert.True((await CreateEpochs(client).ReadPrimariesAsync()).IsShortOfMemory);
            _clock.Now += TimeSpan.FromSeconds(1);
            var later = await epochs.ReadPrimariesAsync();
            Assert.Equal((evicted.Epoch, false), (later.Epoch, later.IsShortOfMemory));
        }
    }

    private static async Task EvictOneAsync(OwnRedis redis, string policy)
    {
        await redis.ExecuteAsync("SET", "victim", "1", "EX", "3600");
        await redis.EvictAsync(policy);
        await redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "100mb");
    }

    private static Task<string?> ReadInBatchAsync(ConnectionMultiplexer client, RedisEpoch epochs)
    {
        var batch = client.GetDatabase().CreateBatch();
        var epoch = epochs.ReadAsync(batch);
        batch.Execute();
        return epoch;
    }

    private static Task<ConnectionMultiplexer> ConnectAsync(OwnRedis redis) => ConnectionMultiplexer.ConnectAsync(
        redis.Configuration + ",allowAdmin=true,asyncTimeout=60000,connectTimeout=60000",
        options => options.ReconnectRetryPolicy = new LinearRetry(500));

    private RedisEpoch CreateEpochs(ConnectionMultiplexer client) => new(client, new ServiceIdentity("test"), _clock);
}
