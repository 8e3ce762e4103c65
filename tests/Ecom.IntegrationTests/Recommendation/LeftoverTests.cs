using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Refresh;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Erased visitors and obsolete lists must not remain in Redis.</summary>
public sealed class LeftoverTests
{
    private static readonly string[] _both = ["c:ann", "c:bea"];

    [Theory]
    [InlineData("all lists")]
    [InlineData("a reaction")]
    [InlineData("states")]
    public async Task A_customer_who_is_erased_while_values_are_computed_is_not_written_back(string making)
    {
        await using var host = await RecommendationHost.StartAsync();
        var services = host.Service.Services;
        await using var connection = await host.ConnectAsync();

        // Simulates an erasure between reading the histories and writing the values.
        await connection.ExecuteAsync(
            """
            insert into visitor_products (visitor, product_id, bought, last_at)
            select unnest(@Visitors), 'a', true, now()
            """,
            new { Visitors = _both },
            default);
        await services.GetRequiredService<ErasedIds>().RecordAsync(connection, ["c:ann"], default);
        await (making switch
        {
            "all lists" => host.PromoteAsync(["a", "b"], ["a", "b"]),
            "a reaction" => services.GetRequiredService<ListUpdater>().BuildAsync(_both, default),
            _ => services.GetRequiredService<ListUpdater>().WriteStatesAsync(_both, default),
        });

        Assert.NotEmpty(await KeysAsync(host, "*{c:bea}"));
        Assert.Empty(await KeysAsync(host, "*{c:ann}"));
    }

    [Theory]
    [InlineData("recommendation:visitor:")]
    [InlineData("recommendation:list:1:")]
    public async Task Data_of_an_erased_customer_left_by_a_crashed_writer_is_found(string prefix)
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.PromoteAsync(["a", "b"], ["a", "b"]);
        var services = host.Service.Services;
        var redis = services.GetRequiredService<IConnectionMultiplexer>().GetDatabase();
        await using var connection = await host.ConnectAsync();
        await redis.StringSetAsync(prefix + "{c:bea}", "kept");

        foreach (var visitor in new[] { "c:ann", "c:{cy}" })
        {
            await services.GetRequiredService<ErasedIds>().RecordAsync(connection, [visitor], default);

            // A sweep during the write must be followed by another one.
            await services.GetRequiredService<RedisErasureStore>().SweepAsync(default);
            await redis.StringSetAsync($"{prefix}{{{visitor}}}", "left");
            await connection.ExecuteAsync("update erased_ids set erased_at = now() - interval '6 min'", null, default);
            await services.GetRequiredService<RedisErasureStore>().SweepAsync(default);

            Assert.Equal([prefix + "{c:bea}"], await KeysAsync(host, prefix + "*"));
        }
    }

    [Fact]
    public async Task An_interrupted_list_deletion_completes_when_the_next_generation_is_dropped()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.PublishAsync(Order("ann", null, DateTimeOffset.UtcNow, ("a", 1)));
        await host.ConsumedAsync();
        await host.PromoteAsync(["a", "b"], ["a", "b"]);
        var generations = host.Service.Services.GetRequiredService<GenerationStore>();
        await RefreshAsync(2);
        await using var connection = await host.ConnectAsync();
        await connection.ExecuteAsync("update generations set state = 'dropped' where generation = 1", null, default);
        Assert.NotEmpty(await KeysAsync(host, "recommendation:*:1:{*"));

        foreach (var number in new[] { 3, 4, 5 })
        {
            await RefreshAsync(number);
        }

        await Eventually.ReadAsync(() => KeysAsync(host, "recommendation:*:[12]:{*"), keys => keys.Count == 0);
        Assert.Equal(3, (await KeysAsync(host, "recommendation:list:[345]:{c:ann}")).Count);

        async Task RefreshAsync(int number)
        {
            Assert.True(await generations.RequestRefreshAsync(default));
            await Eventually.ReadAsync(() => generations.ReadCurrentAsync(default), now => now?.Number == number);
        }
    }

    private static async Task<List<RedisKey>> KeysAsync(RecommendationHost host, string pattern)
    {
        var redis = host.Service.Services.GetRequiredService<IConnectionMultiplexer>();
        return await redis.GetServers()[0].KeysAsync(redis.GetDatabase().Database, pattern).ToListAsync();
    }
}
