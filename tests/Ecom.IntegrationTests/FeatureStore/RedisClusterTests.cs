using System.Globalization;
using Ecom.OnlineState;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>When one primary of a Redis Cluster crashes or loses data, the values are restored exactly.</summary>
/// <remarks>One test covers several failures, because a cluster takes seconds to form.</remarks>
public sealed class RedisClusterTests(Backends backends) : RedisLossFixture(backends)
{
    // The smallest hash tags of the three primaries.
    private static readonly int[] _tags = [3, 1, 0];

    private OwnRedisCluster _cluster = null!;

    private RedisEpoch Epochs => Store.Services.GetRequiredService<RedisEpoch>();

    [Fact]
    public async Task A_killed_primary_and_a_failover_replay_only_recent_messages()
    {
        await PublishAsync(40);
        await PositionsAsync();
        var older = _cluster[1].ReadFiles();
        await PublishAsync(20);
        await RecordedAsync();

        // The other primaries have later positions than the restarted one.
        await PositionsAsync();
        await PositionsAsync();
        var inFlight = PublishAsync(40);
        await _cluster[1].KillAsync();
        Assert.Null(await Epochs.TryReadAsync());
        _cluster[1].ReplaceFiles(older);
        await _cluster[1].StartAsync();
        await inFlight;
        Assert.Equal(1, await EqualsExpectedAsync());

        var replica = await _cluster.AddReplicaAsync(2);
        await PositionsAsync();
        inFlight = PublishAsync(40);
        await _cluster[2].KillAsync();
        await _cluster.RunAsync(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
        await inFlight;
        Assert.Equal(1, await EqualsExpectedAsync());
        Assert.Equal(0u, await ErrorsAsync());

        // The client still lists the dead primary. Neither comparing nor deleting may wait for it.
        var generations = Store.Services.GetRequiredService<Generations>();
        await generations.BeginAsync(Active.Definitions, await EpochAsync(), verify: 100, default);
        await Eventually.ReadAsync(() => generations.ListAsync(default), all => all[^1].State == "dropped");
        Assert.True(Active is { Number: 2, Compared: > 15, Differing: 0 });
    }

    [Fact]
    public async Task A_primary_that_lost_its_files_or_was_flushed_triggers_a_rebuild()
    {
        await PublishAsync(40);
        await PositionsAsync();
        await _cluster[0].KillAsync();
        _cluster[0].ReplaceFiles([]);
        await _cluster[0].StartAsync();
        await PublishAsync(10);
        Assert.Equal(2, await EqualsExpectedAsync());

        // Each has a marker of its own.
        for (var node = 0; node < _tags.Length; node++)
        {
            var before = await EpochAsync();
            await _cluster.RunAsync(node, "FLUSHALL");
            Assert.NotEqual(before, await EpochAsync());
        }

        Assert.True(await EqualsExpectedAsync() > 2);
    }

    [Fact]
    public async Task Keys_that_are_lost_while_their_slot_is_moved_are_rebuilt()
    {
        await PublishAsync(40);
        await RecordedAsync();
        await PositionsAsync();
        await PositionsAsync();

        // Simulates a crash of the new owner: the keys are on neither node, and all positions are intact.
        const string Key = "feature-store:g1:{customer:c0}";
        await using var redis = await ConnectAsync();
        var slot = redis.HashSlot(Key);
        var target = ((slot * _tags.Length / 16_384) + 1) % _tags.Length;
        var id = await _cluster.IdAsync(target);
        Assert.Equal(2, await redis.GetDatabase().KeyDeleteAsync([Key, Key + ":applied"]));
        await _cluster.RunAsync(target, "CLUSTER", "BUMPEPOCH");
        foreach (var node in Enumerable.Range(0, _tags.Length).OrderBy(node => node != target))
        {
            await _cluster.RunAsync(node, "CLUSTER", "SETSLOT", slot, "NODE", id);
        }

        Assert.Equal(2, await EqualsExpectedAsync());
    }

    protected override async Task<string> StartRedisAsync(Backends backends)
    {
        _cluster = await backends.StartOwnRedisClusterAsync();
        return _cluster.Configuration;
    }

    private Task<string?> EpochAsync() => Eventually.ReadAsync(Epochs.TryReadAsync, epoch => epoch is not null);

    // Waits until every primary has a newer position.
    private async Task PositionsAsync()
    {
        var last = await ScalarAsync("select last_value from positions");
        await using var redis = await ConnectAsync();
        foreach (var tag in _tags)
        {
            await Eventually.ReadAsync(
                async () => (string?)await redis.GetDatabase().StringGetAsync(
                    $"feature-store:g{Active.Number}:position:{{{tag}}}"),
                position => position is not null
                    && long.Parse(position.Split(' ')[0], CultureInfo.InvariantCulture) > last);
        }
    }
}
