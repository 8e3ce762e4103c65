using Dapper;
using Ecom.Cli.Services;
using Ecom.Contracts.Customers;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Redis restarts without its most recent writes.</summary>
public sealed class RedisLossTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private readonly DateTimeOffset _now = DateTimeOffset.UtcNow;
    private OwnRedis _redis = null!;
    private RecommendationHost _host = null!;
    private Dictionary<string, byte[]> _copy = [];

    private IDatabase Redis => Get<IConnectionMultiplexer>().GetDatabase();

    public async Task InitializeAsync()
    {
        _redis = await backends.StartOwnRedisAsync();
        _host = await StartAsync(null, ("ConnectionStrings:Redis", _redis.Configuration));
        await _host.SendCatalogueAsync(Product("a"), Product("b"), Product("c"), Product("d"));
        await _host.PublishAsync(Order("ann", null, _now, ("a", 1)));
        await _host.PublishAsync(Order("bob", null, _now, ("c", 1)));
        await _host.ConsumedAsync();
        await _host.PromoteAsync(["a", "b", "c"], ["a", "b"], ["c", "d"]);
        await Eventually.BeTrueAsync(() => Redis.KeyExistsAsync("recommendation:position:1"));
        _copy = _redis.ReadFiles();
    }

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task Writes_since_the_checkpoint_are_repeated_in_the_same_generation()
    {
        await _host.PublishAsync(HistoryMarks.Begin());
        await _host.ConsumedAsync();
        await _host.PublishAsync(Order("ann", null, _now, ("b", 1)));
        await _host.PublishAsync(Order("cy", null, _now, ("d", 1)) with { Backfill = true });
        await _host.ConsumedAsync();
        await _host.QueryAsync(
            "customerId=ann", response => response.Items is [{ ProductId: "c", Source: "personal" }, ..]);

        Assert.Equal(1, await LoseAndRecoverAsync());

        Assert.Equal(["c", "d"], (await _host.QueryAsync("customerId=ann")).Products);
        Assert.NotNull(await Redis.SortedSetScoreAsync("recommendation:{imported}:waiting", "c:cy"));
    }

    [Fact]
    public async Task All_lists_are_rebuilt_when_the_database_lost_its_record_of_recent_writes()
    {
        await _host.PublishAsync(Order("ann", null, _now, ("b", 1)));
        await _host.ConsumedAsync();

        // Simulates a PostgreSQL crash.
        await ExecuteAsync("delete from recent_writes");

        Assert.Equal(2, await LoseAndRecoverAsync());
        Assert.Equal(["c", "d"], (await _host.QueryAsync("customerId=ann")).Products);
    }

    [Fact]
    public async Task Health_shows_a_refill_until_any_replica_has_rebuilt_the_lists()
    {
        await _host.PublishAsync(Order(null, "browser", _now, ("a", 1)));
        await _host.ConsumedAsync();
        var paused = await PausedJob.BeginAsync(_host.Service, "refresh");
        using var client = _host.Service.CreateClient("read");
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_redis.Configuration + ",allowAdmin=true");
        await Get<GenerationStore>().RequestRefreshAsync(default);
        await ExecuteAsync("update generations set visitors = 1 where generation = 2");

        await redis.GetServers()[0].FlushAllDatabasesAsync();

        Assert.Equal(
            "Refilling Redis: 1 of 2 visitors, time left unknown.",
            await Eventually.ReadAsync(ReadProgressAsync, progress => progress is not null));
        await paused.EndAsync();
        await Eventually.ReadAsync(ReadProgressAsync, progress => progress is null);
        Assert.True(await Redis.KeyExistsAsync("recommendation:list:2:{c:ann}"));
        Assert.True(await Get<GenerationStore>().ReadCurrentAsync(default) is { Customers: 2, Visitors: 3 });

        async Task<string?> ReadProgressAsync() =>
            HealthNotes.Parse(await client.GetStringAsync("/health/ready?brief=true")).Rebuild;
    }

    [Fact]
    public async Task Evicted_lists_are_degraded_and_rebuilt_once_there_is_memory()
    {
        await _redis.EvictAsync("allkeys-lru");

        await Eventually.BeTrueAsync(() => Get<CurrentModel>().IsLost);
        await JobCycle.RunAsync<RefreshJob>(_host.Service);
        Assert.Null((await Get<GenerationStore>().ReadRequestedAsync(default))?.Epoch);
        await _redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "0");
        await Eventually.BeTrueAsync(() => !Get<CurrentModel>().IsLost);
        await _host.QueryAsync("customerId=ann", response => response.Items is [{ Source: "personal" }, ..]);
    }

    [Fact]
    public async Task The_list_of_an_erased_customer_is_not_served_again()
    {
        await EraseAsync("bob");

        Assert.Equal(2, await LoseAndRecoverAsync());
        Assert.False(await Redis.KeyExistsAsync("recommendation:visitor:{c:bob}"));
        Assert.False(await Redis.KeyExistsAsync("recommendation:list:1:{c:bob}"));
    }

    [Fact]
    public async Task An_erased_customer_does_not_come_back_while_no_model_serves()
    {
        await ExecuteAsync("delete from generations");
        await EraseAsync("bob");

        await _redis.KillAsync();
        _redis.ReplaceFiles(_copy);
        await _redis.StartAsync();

        await using var back = await ConnectionMultiplexer.ConnectAsync(_redis.Configuration);
        await Eventually.BeTrueAsync(
            async () => !await back.GetDatabase().KeyExistsAsync("recommendation:visitor:{c:bob}"));
        Assert.True(await back.GetDatabase().KeyExistsAsync("recommendation:visitor:{c:ann}"));
    }

    [Fact]
    public async Task An_erased_customer_is_not_among_the_recent_visitors()
    {
        var recent = Get<RecentWriteStore>();
        var position = await recent.AddPositionAsync(default);
        await recent.RecordImportedAsync(["c:ann", "c:bob"], default);

        await EraseAsync("bob");

        // Otherwise no visitor would be listed.
        await ExecuteAsync("delete from erased_ids");
        var visitors = (await recent.ReadSinceAsync(position, default))!.Select(write => write.Visitor).Distinct();
        Assert.Equal(["c:ann"], visitors);
    }

    [Fact]
    public async Task A_checkpoint_covers_only_later_visitors_and_expires_after_some_minutes()
    {
        var paused = await PausedJob.BeginAsync(_host.Service, "refresh");
        var recent = Get<RecentWriteStore>();
        await ExecuteAsync("""
            insert into recent_writes (at, visitors)
            values (now() - interval '1 minute', '{c:earlier}'), (now() - interval '5 seconds', '{c:under-way}')
            """);
        var position = await recent.AddPositionAsync(default);
        await recent.RecordImportedAsync(["c:later"], default);

        var written = await recent.ReadSinceAsync(position, default);

        Assert.Contains(new RecentWrite("c:under-way", Imported: false), written!);
        Assert.Contains(new RecentWrite("c:later", Imported: true), written!);
        Assert.DoesNotContain(written!, write => write.Visitor == "c:earlier");

        await ExecuteAsync("update recent_writes set at = at - interval '3 minutes'");
        await recent.AddPositionAsync(default);
        Assert.Null(await recent.ReadSinceAsync(position - TimeSpan.FromMinutes(3).Ticks, default));
        await paused.EndAsync();
    }

    // Returns the active generation after the recovery.
    private async Task<long> LoseAndRecoverAsync()
    {
        var before = await Get<RedisEpoch>().ReadAsync();
        await _redis.KillAsync();
        _redis.ReplaceFiles(_copy);
        await _redis.StartAsync();
        var epoch = await Eventually.ReadAsync(Get<RedisEpoch>().TryReadAsync, now => now is not null && now != before);
        var recovered = await Eventually.ReadAsync(
            () => Get<GenerationStore>().ReadCurrentAsync(default),
            current => current?.Epoch == CompactList.VersionedEpoch(epoch!));
        await Eventually.BeTrueAsync(() => Task.FromResult(
            Get<CurrentModel>() is { IsLost: false } model && model.Served?.Generation.Number == recovered!.Number));
        return recovered!.Number;
    }

    private async Task EraseAsync(string id)
    {
        await _host.PublishAsync(
            new CustomerErased { EventId = Guid.NewGuid(), CustomerId = id, RequestedAt = _now, PartitionKey = "" });
        await _host.ConsumedAsync();
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = await _host.ConnectAsync();
        await connection.ExecuteAsync(sql);
    }

    private T Get<T>()
        where T : notnull => _host.Service.Services.GetRequiredService<T>();
}
