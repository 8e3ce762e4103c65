using System.Globalization;
using System.Text;
using System.Text.Json;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Events;
using Ecom.FeatureStore.Recovery;
using Ecom.OnlineState;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>
/// When Redis crashes or loses data while events arrive, the values are restored exactly and automatically.
/// </summary>
public sealed class RedisLossTests(Backends backends) : RedisLossFixture(backends)
{
    private OwnRedis _redis = null!;

    [Fact]
    public async Task A_rebuild_started_with_other_definitions_is_replaced()
    {
        await PublishAsync(40);
        await RecordedAsync();
        Client.Dispose();
        await Store.DisposeAsync();
        await using (var connection = new NpgsqlConnection(Database.ConnectionString))
        {
            await connection.ExecuteAsync("""
                insert into generations (generation, state, definitions, epoch, reached)
                select 2, 'building', 'older', epoch, '0:ffffffff-ffff-ffff-ffff-ffffffffffff' from generations
                """);
        }

        await StartAsync();

        await Eventually.BeTrueAsync(() => Task.FromResult(Active.Number == 3));
        Assert.NotEqual("older", Active.Definitions);
        Assert.True(await EqualsExpectedAsync() > 1);
    }

    [Fact]
    public async Task A_rebuild_resumes_from_its_checkpoint()
    {
        await PublishAsync(40);
        await RecordedAsync();
        var online = Store.Services.GetRequiredService<OnlineFeatures>();
        var all = await Store.Services.GetRequiredService<EventHistoryReader>()
            .MessagesAsync(online.Set.Events, DateTimeOffset.UnixEpoch, Guid.Empty, 100, default).ToArrayAsync();
        var fill = await Store.Services.GetRequiredService<LogFillStore>().FindNewestAsync(default);
        await Store.Services.GetRequiredService<GenerationWriter>()
            .FillAsync(online.InGeneration(2), all[..20], default);

        await ScalarAsync($"""
            insert into generations (generation, state, definitions, epoch, done, reached)
            select 2, 'building', definitions, epoch, 9000, '{fill?.Fill}:{all[19].MessageId}' from generations
            """);

        await Eventually.BeTrueAsync(() => Task.FromResult(Active.Number == 2));
        Assert.Equal(2, await EqualsExpectedAsync());
        Assert.Equal(9000 + all[20..].Sum(message => message.Events.Count), Active.Done);
    }

    [Fact]
    public async Task A_generation_of_other_definitions_is_left_to_a_replica_that_has_them()
    {
        await PublishAsync(10);
        await RecordedAsync();

        // Simulates a rebuild that a newer replica started a minute ago.
        await ScalarAsync("""
            insert into generations (generation, state, definitions, epoch, changed_at)
            select 2, 'building', 'newer', epoch, now() - interval '1 minute' from generations
            """);
        await Eventually.ReadAsync(
            () => ScalarAsync("select count(*) from leases where name = 'rebuild'"), count => count == 0);

        Assert.Equal(1, await ScalarAsync("select count(*) from generations where state = 'building' and done = 0"));
    }

    [Fact]
    public async Task Deleted_data_is_detected_and_rebuilt_while_events_arrive()
    {
        await PublishAsync(40);
        await RecordedAsync();
        Assert.False(await IsDegradedAsync());

        // Pause the rebuild until the test has seen the degraded state.
        var paused = await PausedJob.BeginAsync(Store, "rebuild");
        await using (var admin = await ConnectAsync())
        {
            await admin.GetServers()[0].FlushAllDatabasesAsync();
        }

        await PublishAsync(40);
        await Eventually.BeTrueAsync(IsDegradedAsync);
        await paused.EndAsync();
        await PublishAsync(40);

        Assert.True(await EqualsExpectedAsync() > 1);
    }

    [Fact]
    public async Task After_a_kill_only_recent_messages_are_replayed()
    {
        await PublishAsync(40);
        await PositionAsync();

        // The repair can follow the detection within milliseconds, so pause it until the test has seen the loss.
        var paused = await PausedJob.BeginAsync(Store, "rebuild");
        await _redis.KillAsync();
        Store.Log.Clear();
        await PublishAsync(40);
        await Store.Log.WaitAsync("R-RETRY");
        await _redis.StartAsync();

        await Eventually.BeTrueAsync(IsDegradedAsync);
        await paused.EndAsync();
        Assert.Equal(1, await EqualsExpectedAsync());
        Assert.Equal(0u, await ErrorsAsync());
    }

    [Fact]
    public async Task A_recovery_does_not_wait_for_a_replaced_generation_to_be_deleted()
    {
        await PublishAsync(10);
        await PositionAsync();
        await using var redis = await ConnectAsync();
        await redis.GetDatabase().ScriptEvaluateAsync("""
            for i = 1, 2500 do redis.call('HSET', 'feature-store:g0:{customer:' .. i .. '}', 'field', 1) end
            redis.call('SET', 'feature-store:g0:position', '1')
            """);
        await ScalarAsync("insert into generations (generation, state, definitions) values (0, 'retired', '')");
        await using var connection = new NpgsqlConnection(Database.ConnectionString);
        await connection.OpenAsync();
        await using var slow = await connection.BeginTransactionAsync();

        // While its row is locked, the deletion can't end.
        await connection.ExecuteAsync("select from generations where generation = 0 for update");
        await Eventually.BeTrueAsync(
            async () => !await redis.GetServers()[0].KeysAsync(pattern: "feature-store:g0:*").AnyAsync());
        await _redis.KillAsync();
        await _redis.StartAsync();

        Assert.Equal(1, await EqualsExpectedAsync());
        await slow.CommitAsync();
        await Eventually.ReadAsync(
            () => ScalarAsync("select count(*) from generations where state = 'dropped'"), count => count == 1);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("aof-load-truncated yes", false)]
    [InlineData("rename-command CONFIG \"\"", false)]
    public async Task A_second_crash_before_the_next_checkpoint_is_repaired_if_the_file_is_known_to_be_intact(
        string settings, bool isRepaired)
    {
        _redis.Configure(settings);
        await PublishAsync(20);
        await PositionAsync();
        await Store.Services.GetRequiredService<GenerationCheckpoints>().StopAsync(default);
        await _redis.KillAsync();
        await _redis.StartAsync();
        Assert.Equal(1, await EqualsExpectedAsync());
        var repaired = _redis.ReadFiles();
        await PublishAsync(20);
        await RecordedAsync();
        await _redis.KillAsync();
        _redis.ReplaceFiles(repaired);
        await _redis.StartAsync();

        Assert.Equal(isRepaired, await EqualsExpectedAsync() == 1);
    }

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "aof-load-truncated yes")]
    public async Task A_truncated_redis_file_is_completed_from_history(int seed, string settings)
    {
        _redis.Configure(settings);
        var publishing = PublishAsync(80);
        await PositionAsync();
        await publishing;
        await _redis.KillAsync();
        var files = _redis.ReadFiles();
        var last = files.Keys.Where(name => name.EndsWith(".incr.aof", StringComparison.Ordinal))
            .MaxBy(name => int.Parse(name.Split('.')[2], CultureInfo.InvariantCulture))!;
        var left = new Random(seed).Next(files[last].Length);
        files[last] = files[last][..left];
        var generation = Active.Number;

        // A position ends with its epoch. The file may also contain earlier epochs.
        var position = Encoding.UTF8.GetBytes($" {Active.Epoch}\r\n");
        var hasPosition = files[last].AsSpan(0, Math.Max(0, left - 200)).IndexOf(position) >= 0;
        _redis.ReplaceFiles(files);
        await _redis.StartAsync();
        await PublishAsync(10);

        var recovered = await EqualsExpectedAsync();
        Assert.True(recovered == generation || !hasPosition, $"Generation {generation} was replaced for no reason.");
    }

    [Fact]
    public async Task An_erased_customer_does_not_come_back_with_an_older_copy()
    {
        await PublishAsync(40);
        await PositionAsync();
        var copy = _redis.ReadFiles();
        await Store.Services.GetRequiredService<IBus>().Publish(new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "c0",
            RequestedAt = Now,
            PartitionKey = "c0",
        });
        await Eventually.BeTrueAsync(async () => await ScalarAsync("select count(*) from erased_ids") == 1);
        await _redis.StopAsync();
        _redis.ReplaceFiles(copy);
        await _redis.StartAsync();

        await Eventually.BeTrueAsync(IsRecoveredAsync);
        await using var redis = await ConnectAsync();
        var active = OpenStore(redis);
        Assert.True(active.Generation > 1);
        Assert.Null((await active.ReadStoredAsync(new EntityKey(EntityKind.Customer, "c0"), default)).NewestAt);
        Assert.NotNull((await active.ReadStoredAsync(new EntityKey(EntityKind.Customer, "c1"), default)).NewestAt);
    }

    [Fact]
    public async Task Redis_that_holds_more_than_a_restored_database_is_rebuilt()
    {
        await PublishAsync(40);
        await PositionAsync();
        await PositionAsync();
        await ScalarAsync("select setval('positions', 1)");
        await Eventually.BeTrueAsync(() => Task.FromResult(Active.Number == 2));

        Assert.Equal(2, await EqualsExpectedAsync());
    }

    [Fact]
    public async Task A_lost_disk_and_a_second_loss_during_the_rebuild_lose_no_data()
    {
        await PublishAsync(40);
        await RecordedAsync();
        await _redis.StopAsync();
        _redis.DeleteFiles();
        await _redis.StartAsync();
        await Eventually.BeTrueAsync(IsDegradedAsync);
        await PublishAsync(40);
        await RecordedAsync();

        // The generation being built contains the latest messages and loses them.
        await _redis.StopAsync();
        _redis.DeleteFiles();
        await _redis.StartAsync();
        await PublishAsync(10);

        Assert.True(await EqualsExpectedAsync() > 1);
    }

    [Fact]
    public async Task A_redelivery_whose_applied_ids_are_pruned_is_stopped_by_the_inbox()
    {
        var message = new InteractionsRecorded { Interactions = [ShopMessages.Viewed(Now, "late", "p")] };
        var bus = Store.Services.GetRequiredService<IBus>();
        var id = Guid.NewGuid();
        var consumed = new ConsumedMessages();
        using var observer = bus.ConnectConsumeObserver(consumed);
        consumed.Expect(id);
        await bus.Publish(message, publish => publish.MessageId = id);
        await consumed.WaitAsync();
        await using (var redis = await ConnectAsync())
        {
            await redis.GetDatabase().KeyDeleteAsync("feature-store:g1:{customer:late}:applied");
        }

        consumed.Expect(id);
        await bus.Publish(message, publish => publish.MessageId = id);
        await bus.Publish(
            new InteractionsRecorded { Interactions = [ShopMessages.Viewed(Now, "late", "p")] },
            publish => publish.MessageId = Guid.NewGuid());

        await Eventually.BeTrueAsync(async () => await CountEventsAsync() == 2);
        await consumed.WaitAsync();
        Assert.Equal(2, await Eventually.ReadAsync(ViewsAsync, views => views is not null));
    }

    protected override async Task<string> StartRedisAsync(Backends backends)
    {
        _redis = await backends.StartOwnRedisAsync();
        return _redis.Configuration;
    }

    // Returns null if Redis timed out.
    private async Task<double?> ViewsAsync()
    {
        using var response = await Client.GetAsync("/v1/features/customer/late?names=customer_views_30d");
        return response.IsSuccessStatusCode
            ? (await response.Content.ReadFromJsonAsync<JsonElement>())
                .GetProperty("features")[0].GetProperty("value").GetDouble()
            : null;
    }

    // Waits until Redis has a newer position, which can cover everything recorded before the call.
    private async Task PositionAsync()
    {
        var last = await ScalarAsync("select last_value from positions");
        await JobCycle.RunAsync(Store.Services.GetRequiredService<GenerationCheckpoints>());
        await using var redis = await ConnectAsync();
        await Eventually.ReadAsync(
            async () => (string?)await redis.GetDatabase().StringGetAsync(
                $"feature-store:g{Active.Number}:position"),
            position => position is not null
                && long.Parse(position.Split(' ')[0], CultureInfo.InvariantCulture) > last);
    }
}
