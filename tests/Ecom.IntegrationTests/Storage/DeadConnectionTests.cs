using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

/// <summary>Checks the settings whose effect <see cref="WholeSystem.LostMachineTests"/> shows.</summary>
public sealed class DeadConnectionTests(Backends backends) : IClassFixture<Backends>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_session_has_time_limits_and_a_live_service_keeps_its_idle_transaction(bool isPooled)
    {
        const string Limits = """
            select name || '=' || setting from pg_settings
            where name ~ '^(tcp_|idle_in_|client_connection_)' order by name collate "C"
            """;
        const string LastHeard = "select state_change from pg_stat_activity where pid = @pid";
        var database = await backends.CreateEmptyDatabaseAsync(FollowingService.Name);
        var address = isPooled ? await backends.StartOwnPgBouncerAsync(database) : database.ConnectionString;
        await using var service = await FollowingService.StartAsync(database with { ConnectionString = address });
        var source = service.Services.GetRequiredService<NpgsqlDataSource>();
        await using var connection = await source.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();

        Assert.Equal(
            [
                "client_connection_check_interval=5000", "idle_in_transaction_session_timeout=40000",
                "tcp_keepalives_count=3", "tcp_keepalives_idle=10", "tcp_keepalives_interval=5",
                "tcp_user_timeout=25000",
            ],
            await connection.QueryAsync<string>(Limits, null, default));
        var client = new NpgsqlConnectionStringBuilder(source.ConnectionString);
        Assert.Equal((10, 2), (client.TcpKeepAliveTime, client.TcpKeepAliveInterval));

        var own = new { pid = await connection.ExecuteScalarAsync<int>("select pg_backend_pid()", null, default) };
        var since = await source.ExecuteScalarAsync<DateTime>(LastHeard, own, default);
        await Eventually.ReadAsync(
            () => source.ExecuteScalarAsync<DateTime>(LastHeard, own, default), heard => heard > since);
        await transaction.CommitAsync();
    }

    [Fact]
    public async Task Redis_and_RabbitMQ_hear_from_a_service_regularly()
    {
        var redis = await backends.StartOwnRedisAsync();
        await using var fraud = await HostedSystem.StartServiceAsync("fraud", new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString,
            ["ConnectionStrings:Redis"] = redis.Configuration,
            ["ConnectionStrings:RabbitMq"] = $"{await backends.CreateVirtualHostAsync()}",
            ["Services:Ingestion"] = AbsentService.Address,
        });
        var agreed = new TaskCompletionSource<TimeSpan>();
        await fraud.Services.GetRequiredService<IBus>().ConnectReceiveEndpoint(
            "heartbeat",
            queue => ((IRabbitMqReceiveEndpointConfigurator)queue).ConfigureChannel(channel => channel.UseExecute(
                open => agreed.TrySetResult(open.ConnectionContext.Connection.Heartbeat)))).Ready;
        var broker = MessagingExtensions.GetAddress(fraud.Services.GetRequiredService<IConfiguration>());
        var cache = fraud.Services.GetRequiredService<IConnectionMultiplexer>();

        Assert.Equal(12, (await agreed.Task).TotalSeconds);
        Assert.Equal(12, broker.CreateFactory().RequestedHeartbeat.TotalSeconds);
        Assert.Equal(10, ConfigurationOptions.Parse(cache.Configuration).KeepAlive);

        // Redis never closes an idle subscriber.
        Assert.Equal("", $"{await cache.GetDatabase().ExecuteAsync("CLIENT", "LIST", "TYPE", "pubsub")}");
        Assert.Equal("45", $"{(await redis.ExecuteAsync("CONFIG", "GET", "timeout"))[1]}");
    }

    [Fact]
    public async Task A_slow_reader_may_pause_for_longer_than_the_limits()
    {
        const string Rows = "select repeat('x', 1000) from generate_series(1, 50000)";
        const string Paused = """
            select count(*) from pg_stat_activity
            where pid = @ProcessID and wait_event = 'ClientWrite' and query_start < now() - interval '4 s'
            """;
        var database = await backends.CreateEmptyDatabaseAsync("sample");
        await using var source = NpgsqlDataSource.Create(
            $"{database.ConnectionString};Options=-c tcp_user_timeout=1000");
        await using var connection = await source.OpenSlowReaderAsync(default);
        await using var command = new NpgsqlCommand(Rows, connection);
        await using var rows = await command.ExecuteReaderAsync();

        await Eventually.BeTrueAsync(
            () => source.ExecuteScalarAsync<bool>(Paused, new { connection.ProcessID }, default));

        Assert.Equal(50_000, rows.Cast<object>().Count());
    }

    [Fact]
    public async Task A_session_that_stalls_in_the_middle_of_a_copy_is_ended_with_its_lock()
    {
        var database = await backends.CreateEmptyDatabaseAsync("sample");
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var frozen = await source.OpenConnectionAsync();
        await frozen.ExecuteAsync("create table notes (id int); select pg_advisory_lock(1)", null, default);
        var copy = await frozen.BeginBinaryImportAsync("copy notes from stdin (format binary)");

        await Eventually.BeTrueAsync(async () =>
        {
            var sweep = $"set local idle_in_transaction_session_timeout = '1s'; {PostgresWatch.EndStalledSessions}";
            await source.ExecuteAsync(sweep, null, default);
            return await source.ExecuteScalarAsync<bool>("select pg_try_advisory_xact_lock(1)", null, default);
        });

        await Assert.ThrowsAnyAsync<NpgsqlException>(async () => await copy.CompleteAsync());
    }
}
