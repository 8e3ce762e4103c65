using Ecom.Hosting;
using Ecom.Recommendation;
using Ecom.Recommendation.Lists;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Lists in a Redis Cluster.</summary>
public sealed class RedisClusterTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Old_lists_are_deleted_on_every_primary_while_a_replaced_one_is_dead()
    {
        var cluster = await backends.StartOwnRedisClusterAsync();
        var replica = await cluster.AddReplicaAsync(0);
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            cluster.Configuration + ",allowAdmin=true,asyncTimeout=60000");
        var epochs = new RedisEpoch(redis, new ServiceIdentity("recommendation"));
        var lists = new ListStore(
            redis,
            epochs,
            Options.Create(new RecommendationOptions()),
            TimeProvider.System,
            NullLogger<ListStore>.Instance);
        await cluster[0].KillAsync();
        await cluster.RunAsync(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
        await Eventually.ReadAsync(epochs.TryReadAsync, epoch => epoch is not null);
        string[] products = [.. Enumerable.Range(0, 20).Select(number => $"p{number}")];
        await lists.WriteSimilarAsync(1, [.. products.Select(product => (product, new byte[] { 1 }))]);
        Assert.Equal(20, await CountAsync());

        await lists.DeleteAsync([1], default);

        Assert.Equal(0, await CountAsync());

        async Task<int> CountAsync() => (await Task.WhenAll(products.Select(product =>
            redis.GetDatabase().KeyExistsAsync($"recommendation:similar:1:{{{product}}}")))).Count(exists => exists);
    }
}
