using System.Globalization;
using Ecom.Cli.Infrastructure;
using Ecom.Testing;
using Npgsql;
using RabbitMQ.Client;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Infrastructure;

[Trait("Length", "Long")]
public sealed class PrivateInfrastructureTests : IAsyncLifetime
{
    private const int Kill = 9;
    private const int MaxLogBytes = 32 * 1024 * 1024;
    private const string Timeouts = ",connectTimeout=60000,asyncTimeout=60000";

    private readonly InstanceDirectory _instance =
        new(Path.Combine(Repository.OwnTestInstances, Guid.NewGuid().ToString("n")[..12]));

    private readonly PrivateInfrastructure _infrastructure;

    public PrivateInfrastructureTests() => _infrastructure = new PrivateInfrastructure(_instance, forTests: false);

    public Task InitializeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_crash_of_all_servers_loses_nothing_and_does_not_block_the_next_start()
    {
        var addresses = await StartAsync();
        await RunAsync(addresses, "create table kept as select 1 as id");
        await using (var redis = await ConnectionMultiplexer.ConnectAsync(
            $"{addresses.Redis}{Timeouts},allowAdmin=true"))
        {
            await redis.GetDatabase().StringSetAsync("kept", "yes");
            await Eventually.ReadAsync(
                () => redis.GetServers()[0].InfoRawAsync("persistence"),
                info => info!.Contains("aof_buffer_length:0", StringComparison.Ordinal));
        }

        await KillAllAsync();
        await LeaveTracesOfOtherCrashesAsync();

        var again = await StartAsync();

        Assert.Equal(addresses, again);
        await RunAsync(again, "select id from kept");
        await using var reconnected = await ConnectionMultiplexer.ConnectAsync(again.Redis + Timeouts);
        Assert.Equal("yes", await reconnected.GetDatabase().StringGetAsync("kept"));

        await _infrastructure.StopAsync(_ => { }, default);
        Assert.Empty(_instance.Processes.All());
    }

    [Fact]
    public async Task The_log_that_the_broker_reads_at_its_start_stays_small()
    {
        var broker = new RabbitMqServer(_instance, management: false);
        await broker.AssignPortsAsync(default);
        await broker.StartAsync(default);
        await using var connection = await new ConnectionFactory { Uri = broker.Address }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(new CreateChannelOptions(true, true));
        var quorum = new Dictionary<string, object?> { ["x-queue-type"] = "quorum" };
        await channel.QueueDeclareAsync("busy", durable: true, exclusive: false, autoDelete: false, quorum);

        var body = new byte[MaxLogBytes / 32];
        for (var sent = 0; sent < 80; sent++)
        {
            await channel.BasicPublishAsync(string.Empty, "busy", body);
        }

        var folder = new DirectoryInfo(Path.Combine(_instance.Root, RabbitMqServer.Name));
        await Eventually.BeTrueAsync(() => Task.FromResult(
            folder.GetFiles("*.wal", SearchOption.AllDirectories).Sum(file => file.Length)
                is > 0 and <= MaxLogBytes));
    }

    public async Task DisposeAsync()
    {
        await _infrastructure.StopAsync(_ => { }, default);
        _infrastructure.Purge();
        Directory.Delete(_instance.Root, recursive: true);
    }

    private Task<InfrastructureAddresses> StartAsync() =>
        _infrastructure.StartAsync(new GivenAddresses(), _ => { }, default);

    private async Task KillAllAsync()
    {
        foreach (var server in PrivateInfrastructure.Processes)
        {
            await _instance.Processes.StopAsync(server, Kill, TimeSpan.FromSeconds(10), default);
        }
    }

    // Leaves a pid file whose id now belongs to another process (this test), and an interrupted initdb.
    private async Task LeaveTracesOfOtherCrashesAsync()
    {
        var data = Path.Combine(_instance.Root, PostgresServer.Name, "data");
        var pid = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        await File.WriteAllTextAsync(Path.Combine(data, "postmaster.pid"), $"{pid}\n{data}\n");
        Directory.CreateDirectory(data + ".unfinished");
    }

    private static async Task RunAsync(InfrastructureAddresses addresses, string statement)
    {
        await using var connection = new NpgsqlConnection(addresses.Postgres + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(statement, connection);
        await command.ExecuteNonQueryAsync();
    }
}
