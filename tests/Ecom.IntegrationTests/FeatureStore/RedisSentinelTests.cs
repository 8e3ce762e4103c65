using Ecom.Cli.Backup;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

[Trait("Category", "System")]
public sealed class RedisSentinelTests(Backends backends) : RedisLossFixture(backends)
{
    private OwnRedisSentinel _sentinel = null!;

    [Fact]
    public async Task Writes_that_a_failover_lost_are_replayed_and_the_command_finds_the_new_primary()
    {
        await PublishAsync(20);
        await RecordedAsync();
        await Eventually.BeTrueAsync(HasCheckpointAsync);
        await _sentinel.BreakReplicationAsync();
        await PublishAsync(20);
        await RecordedAsync();

        await _sentinel.FailOverAsync();
        await PublishAsync(5);

        Assert.Equal(1, await EqualsExpectedAsync());
        await _sentinel.Second.ExecuteAsync("SET", "fraud:stale", "1");
        await StaleState.DeleteKeysAsync(_sentinel.Configuration, default);
        Assert.False((bool)await _sentinel.Second.ExecuteAsync("EXISTS", "fraud:stale"));

        // The former primary returns with its old data, until Sentinel makes it a replica.
        await _sentinel.First.StartAsync();
        await Eventually.ReadAsync(() => _sentinel.First.ExecuteAsync("ROLE"), role => (string?)role[0] == "slave");
        await PublishAsync(5);
        await EqualsExpectedAsync();

        async Task<bool> HasCheckpointAsync() =>
            (bool)await _sentinel.Second.ExecuteAsync("EXISTS", "feature-store:g1:position");
    }

    protected override async Task<string> StartRedisAsync(Backends backends) =>
        (_sentinel = await backends.StartOwnRedisSentinelAsync()).Configuration;
}
