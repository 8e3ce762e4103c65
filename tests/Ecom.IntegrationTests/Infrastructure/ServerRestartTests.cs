using System.Diagnostics;
using Dapper;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

public sealed class ServerRestartTests : IAsyncLifetime
{
    private readonly InstanceDirectory _instance =
        new(Path.Combine(Repository.OwnTestInstances, Guid.NewGuid().ToString("n")[..12]));

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => EcomSystem.RemoveAsync(_instance.Root, default);

    [Fact]
    public async Task Killed_servers_restart_despite_a_running_query_and_an_unfinished_write()
    {
        var servers = new PrivateInfrastructure(_instance, forTests: false);
        var addresses = await servers.StartAsync(new GivenAddresses(), _ => { }, default);
        await using var busy = new NpgsqlConnection($"{addresses.Postgres};Pooling=false;Command Timeout=0");
        var started = new TaskCompletionSource();
        busy.Notice += (_, _) => started.SetResult();
        await File.AppendAllTextAsync(
            Path.Combine(_instance.Root, "redis/appendonlydir/appendonly.aof.1.incr.aof"), "*2\r\n$4\r\nIN");
        var query = busy.ExecuteAsync(
            "set statement_timeout = '3min'; do $$ begin raise notice 'started'; loop end loop; end $$");
        await Task.WhenAny(started.Task, query);

        foreach (var server in PrivateInfrastructure.Processes)
        {
            using var process = Process.GetProcessById(_instance.Processes.Find(server)!.Id);
            process.Kill();
        }

        await Eventually.BeTrueAsync(() => new PostgresServer(_instance, durable: true).IsReadyAsync(default));
        await Eventually.BeTrueAsync(new RedisServer(_instance, durable: true).IsReadyAsync);
        await Eventually.BeTrueAsync(() => new RabbitMqServer(_instance, management: false).IsReadyAsync(default));
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => query);
        await servers.StopAsync(_ => { }, default);
        Assert.Empty(_instance.Processes.All());
    }

    [Fact]
    public async Task A_server_that_cannot_start_is_reported_with_its_log_and_not_left_restarting()
    {
        await _instance.Ports.AssignAsync(RedisServer.Name, default);

        var error = await Assert.ThrowsAsync<SetupException>(
            () => new RedisServer(_instance, durable: true, "no-such-setting yes").StartAsync(default));

        Assert.Contains("no-such-setting", error.Message, StringComparison.Ordinal);
        Assert.Empty(_instance.Processes.All());
    }
}
