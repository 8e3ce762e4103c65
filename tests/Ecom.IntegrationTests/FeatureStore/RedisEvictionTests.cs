using Ecom.Cli.Services;
using Ecom.FeatureStore.Recovery;
using Ecom.OnlineState;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

public sealed class RedisEvictionTests(Backends backends) : RedisLossFixture(backends)
{
    private OwnRedis _redis = null!;

    [Fact]
    public async Task Evicted_features_are_degraded_and_rebuilt_once_there_is_memory()
    {
        await PublishAsync(40);
        await RecordedAsync();
        await _redis.ExecuteAsync("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
        await WarnsAsync("Redis may evict keys, because maxmemory-policy is volatile-lru. Set it to noeviction.");
        var paused = await PausedJob.BeginAsync(Store, "rebuild");
        (await Client.PostAsync("/v1/generations", null)).EnsureSuccessStatusCode();

        await _redis.EvictAsync("volatile-lru");

        await Eventually.BeTrueAsync(IsDegradedAsync);
        await WarnsAsync("Redis has evicted keys, and the rebuild is waiting for memory. Raise maxmemory.");
        await paused.EndAsync();
        await JobCycle.RunAsync<HistoryRebuild>(Store);
        Assert.Null(Store.Services.GetRequiredService<Generations>().Building);

        await _redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "1gb");

        // The second generation was abandoned, because it may have lost keys too.
        Assert.Equal(3, await EqualsExpectedAsync());

        await _redis.ExecuteAsync("ACL", "SETUSER", "default", "-info");
        await WarnsAsync(
            "Redis does not report its maxmemory-policy. Allow INFO, or set Redis:AssumeNoEviction if it is "
            + "noeviction.");
        Store.Services.GetRequiredService<IOptions<RedisOptions>>().Value.AssumeNoEviction = true;
        await WarnsAsync(null);

        Task WarnsAsync(string? warning) => Eventually.ReadAsync(
            async () => await (await Client.GetAsync("/health/ready?brief=true")).Content.ReadAsStringAsync(),
            health => HealthNotes.Parse(health).Warning == warning);
    }

    // The rebuild's backoff never ends by itself.
    protected override TimeProvider Clock { get; } = new SetClock(Now);

    protected override async Task<string> StartRedisAsync(Backends backends) =>
        (_redis = await backends.StartOwnRedisAsync()).Configuration;
}
