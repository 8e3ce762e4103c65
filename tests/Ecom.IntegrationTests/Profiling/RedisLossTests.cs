using System.Text.Json;
using Dapper;
using Ecom.Cli.Services;
using Ecom.Storage.Redis;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Tests profiles while Redis is unavailable, and after it returns with data missing.</summary>
public sealed class RedisLossTests(Backends backends) : ProfilingFixture(backends)
{
    private OwnRedis _own = null!;

    [Fact]
    public async Task Profiles_are_served_without_redis_and_all_rebuilt_when_it_is_back()
    {
        await PublishAsync(Order("o1", "ann", Now.AddDays(-9), pounds: 20));
        await PublishAsync(Visit("bob", Now));
        await WaitForProfileAsync("ann", p => p is { Orders: 1, Spent: 2_000 });
        await Eventually.BeTrueAsync(async () => await WaitingAsync() == 0);

        using var client = Service.CreateClient("read");
        await client.GetStringAsync("/health/ready?brief=true");
        await _own.StopAsync();
        Assert.Contains("Redis is down", await client.GetStringAsync("/health/ready?brief=true"));
        using var unavailable = await client.GetAsync("/v1/customers/ann/profile");
        Assert.True(unavailable.IsSuccessStatusCode, await unavailable.Content.ReadAsStringAsync());

        _own.DeleteFiles();
        await _own.StartAsync();

        // They are rebuilt without being requested.
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);
        foreach (var customer in new[] { "ann", "bob" })
        {
            await Eventually.BeTrueAsync(() => redis.GetDatabase().KeyExistsAsync($"profiling:profile:{{{customer}}}"));
        }
    }

    [Fact]
    public async Task Health_shows_a_refill_until_the_profiles_are_back_also_after_a_restart()
    {
        await PublishAsync(Order("o1", "ann", Now));
        await PublishAsync(Order("o2", "bob", Now));
        await SettleAsync();
        var paused = await PausedJob.BeginAsync(Service, "profiles");
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_own.Configuration + ",allowAdmin=true");
        await using var database = new NpgsqlConnection(Database);
        await database.OpenAsync();
        await using var holding = await database.BeginTransactionAsync();
        await database.ExecuteAsync("lock table profiles in exclusive mode");

        await redis.GetServers()[0].FlushAllDatabasesAsync();

        await ShowsAsync("Refilling Redis: 0 profiles, time left unknown.");
        await paused.EndAsync();
        await ShowsAsync("Refilling Redis: 0 of 2 profiles, time left unknown.");
        await RestartServiceAsync(() => { });
        await ShowsAsync("Refilling Redis: 0 of 2 profiles, time left unknown.");
        await holding.CommitAsync();
        await ShowsAsync(null);
        Assert.True(await redis.GetDatabase().KeyExistsAsync("profiling:profile:{bob}"));
        Assert.Equal(2, await database.ExecuteScalarAsync<long>("select refill_done from audience_clock"));

        async Task ShowsAsync(string? progress)
        {
            using var client = Service.CreateClient("read");
            await Eventually.ReadAsync(
                () => client.GetStringAsync("/health/ready?brief=true"),
                health => HealthNotes.Parse(health).Rebuild == progress);
        }
    }

    [Fact]
    public async Task An_erased_customer_does_not_come_back_with_an_older_file()
    {
        await PublishAsync(Order("o1", "ann", Now));
        await PublishAsync(Order("o2", "cy", Now));
        await SettleAsync();
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);

        // A customer who has a prediction in Redis but no profile.
        await redis.GetDatabase().KeyRenameAsync("profiling:profile:{cy}", "profiling:prediction:{cy}");
        await _own.StopAsync();
        var older = _own.ReadFiles();
        await _own.StartAsync();
        await PublishAsync(Order("o3", "bob", Now));
        await SettleAsync();
        await PublishAsync(Erased("ann", Now));
        await PublishAsync(Erased("cy", Now));
        await SettleAsync();

        await _own.KillAsync();
        _own.ReplaceFiles(older);
        await _own.StartAsync();

        await using var back = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);
        await Eventually.BeTrueAsync(() => back.GetDatabase().KeyExistsAsync("profiling:profile:{bob}"));

        // An in-flight batch may write bob before the restart is detected.
        await Eventually.BeTrueAsync(async () =>
            await back.GetDatabase().KeyExistsAsync(["profiling:profile:{ann}", "profiling:prediction:{cy}"]) == 0);
        await WaitForProfileAsync("ann", p => p.Orders == -1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_erased_customer_is_deleted_again_without_waiting_for_the_end_of_a_long_pass(bool isLive)
    {
        await PublishAsync(Order("o1", "ann", Now));
        await SettleAsync();
        await _own.StopAsync();
        var older = _own.ReadFiles();
        await _own.StartAsync();
        await PublishAsync(Order("o2", "bob", Now));
        await PublishAsync(Erased("ann", Now));
        await SettleAsync();

        // A pass of two batches, each of which waits for a lock.
        await using var first = new NpgsqlConnection(Database);
        await using var second = new NpgsqlConnection(Database);
        await Task.WhenAll(first.OpenAsync(), second.OpenAsync());
        await using var holdingFirst = await first.BeginTransactionAsync();
        await first.ExecuteAsync("lock table profiles in exclusive mode");
        await second.ExecuteAsync($"""
            insert into changed_customers (customer_id, live, visit)
            select id, {isLive}, false from (select 'bob' union select 'c' || generate_series(100, 999)) ids (id)
            """);
        await using var holdingSecond = await second.BeginTransactionAsync();
        await second.ExecuteAsync("select from changed_customers where customer_id = 'c999' for update");
        await WaitForBlockedAsync(first);

        await _own.KillAsync();
        _own.ReplaceFiles(older);
        await _own.StartAsync();
        await Eventually.ReadAsync(Service.Services.GetRequiredService<RedisEpoch>().TryReadAsync, e => e is not null);
        await holdingFirst.CommitAsync();
        await WaitForBlockedAsync(second);

        await using var back = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);
        Assert.False(await back.GetDatabase().KeyExistsAsync("profiling:profile:{ann}"));

        Task WaitForBlockedAsync(NpgsqlConnection by) => Eventually.BeTrueAsync(
            async () => await CountAsync($"pg_stat_activity where {by.ProcessID} = any(pg_blocking_pids(pid))") > 0);
    }

    [Fact]
    public async Task Evicted_profiles_are_served_from_the_database_and_rebuilt_once_there_is_memory()
    {
        await PublishAsync(Order("o1", "ann", Now));
        await SettleAsync();

        await _own.EvictAsync("allkeys-lru");

        await WaitForProfileAsync("ann", p => p.Orders == 1);
        await Eventually.ReadAsync(
            Service.Services.GetRequiredService<RedisEpoch>().ReadPrimariesAsync, reading => reading.IsShortOfMemory);
        await _own.ExecuteAsync("CONFIG", "SET", "maxmemory", "0");
        await Eventually.BeTrueAsync(async () => (bool)await _own.ExecuteAsync("EXISTS", "profiling:profile:{ann}"));
    }

    [Fact]
    public async Task All_profiles_can_be_rebuilt_on_request()
    {
        await PublishAsync(Order("o1", "ann", Now.AddDays(-9), pounds: 20));
        await WaitForProfileAsync("ann", p => p is { Orders: 1 });
        await using var redis = await ConnectionMultiplexer.ConnectAsync(_own.Configuration);
        await redis.GetDatabase().StringSetAsync(
            "profiling:profile:{ann}", """{"customerId":"ann","orders":0,"predictions":null}""");

        using var begun = await Service.CreateClient("ops").PostAsync("/v1/profile-refresh", null);

        begun.EnsureSuccessStatusCode();
        await WaitForProfileAsync("ann", p => p is { Orders: 1, Spent: 2_000 });
        await Eventually.BeTrueAsync(async () => await WaitingAsync() == 0);
    }

    protected override async Task<string> StartRedisAsync(Backends backends)
    {
        _own = await backends.StartOwnRedisAsync();
        return _own.Configuration + ",connectTimeout=5000,asyncTimeout=5000";
    }

    private async Task<long> WaitingAsync() =>
        (await Service.CreateClient("ops").GetFromJsonAsync<JsonElement>("/v1/profile-refresh"))
            .GetProperty("waiting").GetInt64();
}
