using Ecom.Api.Profiling;
using Ecom.Profiling.Profiles;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>A Redis Cluster rejects a command whose keys are in several slots.</summary>
public sealed class RedisClusterTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Predictions_of_several_customers_are_written_and_erased()
    {
        var cluster = await backends.StartOwnRedisClusterAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(cluster.Configuration + ",asyncTimeout=60000");
        var cache = new ProfileCache(redis, new("profiles", TimeProvider.System));
        string[] customers = ["ann", "bob", "}no hash tag"];

        await cache.WriteAsync(Array.ConvertAll(customers, Scored));

        foreach (var customer in customers)
        {
            var key = $"profiling:prediction:{{{customer}}}";
            Assert.Equal(ProfileJson.Write(Scored(customer)), (byte[]?)await redis.GetDatabase().StringGetAsync(key));
            Assert.Null(await cache.TryFindAsync(customer));
            await cache.DeleteAsync(customer);
            Assert.False(await redis.GetDatabase().KeyExistsAsync(key));
        }
    }

    private static ScoredCustomer Scored(string customer) => new()
    {
        CustomerId = customer,
        ModelVersion = 1,
        BuysWithin30Days = 0.25f,
        BuysWithin90Days = 0.5f,
        ExpectedSpend = 100,
        AtRisk = 50,
        MadeAt = DateTimeOffset.UnixEpoch,
    };
}
