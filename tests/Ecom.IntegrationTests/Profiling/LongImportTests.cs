using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling.Refresh;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests profiling while a history import is in progress.</summary>
public sealed class LongImportTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task Imported_profiles_are_built_after_the_import_and_live_ones_immediately()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(Redis);

        // The first pass after a start, and the first of each day, rebuild every profile.
        await PublishAsync(Order("o0", "first", Now));
        await Eventually.BeTrueAsync(() => IsBuiltAsync(redis, "first"));
        await Eventually.BeTrueAsync(async () =>
            await CountAsync("audience_clock where redis_epoch is not null and aged_on is not null") == 1);
        await PublishAsync(HistoryMarks.Begin());
        await SettleAsync();

        await PublishAsync(Order("o1", "old", Now, backfill: true));
        await PublishAsync(Visit("old", Now, backfill: true));
        await PublishAsync(Order("o2", "both", Now, backfill: true));
        await ConsumedAsync();
        Assert.Equal(2, await CountAsync("(select distinct customer_id from changed_customers) waiting"));
        await PublishAsync(Order("o3", "both", Now));
        await PublishAsync(Order("o4", "live", Now));
        foreach (var customer in new[] { "both", "live" })
        {
            await Eventually.BeTrueAsync(() => IsBuiltAsync(redis, customer));
        }

        await WaitForProfileAsync("both", p => p.Orders == 2);
        await WaitForProfileAsync("old", p => p is { Orders: 1, Views: 2 });
        await JobCycle.RunAsync<ProfileJob>(Service);
        Assert.False(await IsBuiltAsync(redis, "old"));

        await PublishAsync(HistoryMarks.End());
        await Eventually.BeTrueAsync(() => IsBuiltAsync(redis, "old"));
    }

    private static Task<bool> IsBuiltAsync(ConnectionMultiplexer redis, string customer) =>
        redis.GetDatabase().KeyExistsAsync($"profiling:profile:{{{customer}}}");
}
