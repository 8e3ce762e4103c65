using System.Diagnostics.Metrics;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>The Redis writes of a rebuild or repair need few round trips and do not block reads.</summary>
public sealed class LargeWriteTests(Backends backends) : IClassFixture<Backends>
{
    private const int Customers = 300;
    private static readonly FeatureSet _set = new(
        [RedisFeatureStoreTests.Definition(EntityKind.Customer, "orders", Aggregation.Count, null)]);

    [Fact]
    public async Task A_large_write_does_not_block_a_read()
    {
        var options = await StartRedisAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(options);
        await using var bulk = new BulkRedis(redis, options.Clone());
        await Eventually.BeTrueAsync(() => Task.FromResult(bulk.GetDatabase().Multiplexer != redis));
        var store = new RedisFeatureStore(redis.GetDatabase(), _set, "test", 1, TimeProvider.System, bulk.GetDatabase);
        await store.ApplyAsync(_set.Fold([OrdersOfAll()]), default);

        await redis.GetDatabase().ExecuteAsync("client", "pause", 30_000, "write");
        var writing = store.ApplyAsync(_set.Fold([OrdersOfAll()]), default);
        var meanwhile = await CountOrdersAsync(store);
        await redis.GetDatabase().ExecuteAsync("client", "unpause");
        await writing;

        Assert.Equal(("1", "2"), (meanwhile, await CountOrdersAsync(store)));
    }

    [Fact]
    public async Task A_server_that_lost_its_scripts_and_some_messages_is_repaired_in_four_round_trips()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(await StartRedisAsync());
        var store = new RedisFeatureStore(redis.GetDatabase(), _set, "test", 1, TimeProvider.System);
        var (kept, lost) = (OrdersOfAll(), OrdersOfAll());
        await store.ApplyAsync(_set.Fold([kept]), default);
        await redis.GetDatabase().ExecuteAsync("script", "flush");
        var (isThisTest, roundTrips) = (new AsyncLocal<bool> { Value = true }, 0L);
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == "ecom.features.redis.round_trips")
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<long>(
            (_, count, _, _) => Interlocked.Add(ref roundTrips, isThisTest.Value ? count : 0));
        listener.Start();

        var applied = await store.ApplyAsync(_set.Fold([kept, lost]), default);

        Assert.Equal((Customers, 4L), (applied, roundTrips));
        Assert.Equal("2", await CountOrdersAsync(store));
    }

    private static KeyValuePair<Guid, IReadOnlyList<ShopEvent>> OrdersOfAll() => new(
        Guid.NewGuid(),
        [.. Enumerable.Range(0, Customers).Select(n => RedisFeatureStoreTests.Order(1) with { Customer = $"c{n}" })]);

    private static async Task<string> CountOrdersAsync(RedisFeatureStore store) =>
        (await store.ReadStoredAsync(new EntityKey(EntityKind.Customer, "c7"), default))
        .Fields()["customer_orders:n:d20157"];

    private async Task<ConfigurationOptions> StartRedisAsync() =>
        ConfigurationOptions.Parse((await backends.StartOwnRedisAsync()).Configuration + ",allowAdmin=true");
}
