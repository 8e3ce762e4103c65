using Ecom.Cli.Infrastructure;
using StackExchange.Redis;

namespace Ecom.Testing.Infrastructure;

/// <summary>A dedicated Redis primary with one replica, monitored by one Sentinel.</summary>
public sealed class OwnRedisSentinel
{
    private const string Name = "sentinel";

    private readonly InstanceDirectory _instance;
    private readonly string _password = Guid.NewGuid().ToString("N");

    internal OwnRedisSentinel(Func<string> createFolder) =>
        (_instance, First, Second) = (new(createFolder()), new(createFolder()), new(createFolder()));

    /// <summary>The server that starts as the primary.</summary>
    public OwnRedis First { get; }

    /// <summary>The server that starts as the replica.</summary>
    public OwnRedis Second { get; }

    /// <summary>StackExchange.Redis configuration.</summary>
    public string Configuration => $"127.0.0.1:{_instance.Ports.Get(Name)},password={_password},serviceName=ecom";

    /// <summary>Stops the replication, so that a failover loses every later write.</summary>
    public async Task BreakReplicationAsync()
    {
        await Second.ExecuteAsync("CONFIG", "SET", "masterauth", "wrong");
        await First.ExecuteAsync("CLIENT", "KILL", "TYPE", "replica");
    }

    /// <summary>Kills the primary, and waits until Sentinel has promoted the replica.</summary>
    public async Task FailOverAsync()
    {
        await First.KillAsync();
        await using var sentinel = await ConnectAsync();
        await Eventually.BeTrueAsync(() => TryAsync(() => sentinel.GetServers()[0].SentinelFailoverAsync("ecom")));
        var promoted = ConfigurationOptions.Parse(Second.Configuration).EndPoints[0];
        await Eventually.ReadAsync(
            () => sentinel.GetServers()[0].SentinelGetMasterAddressByNameAsync("ecom"), promoted.Equals);
    }

    internal async Task StartAsync()
    {
        var primary = await First.StartWithPeersAsync(_password, "");
        await Second.StartWithPeersAsync(_password, $"replicaof 127.0.0.1 {primary}");
        await Eventually.ReadAsync(() => Second.ExecuteAsync("ROLE"), role => (string?)role[3] == "connected");

        // A busy machine must not cause a failover.
        _instance.WritePrivate("sentinel.conf", $"""
            bind 127.0.0.1
            port {await _instance.Ports.AssignAsync(Name, default)}
            requirepass {_password}
            set-proc-title no
            sentinel monitor ecom 127.0.0.1 {primary} 1
            sentinel auth-pass ecom {_password}
            sentinel down-after-milliseconds ecom 600000

            """);
        _instance.Processes.Start(new DetachedStart
        {
            Name = RedisServer.Name,
            Command = [DebianPackages.RedisProgram, Path.Combine(_instance.Root, "sentinel.conf"), "--sentinel"],
            LogPath = _instance.GetLogPath(Name),
            WorkingDirectory = _instance.Root,
            Environment = new Dictionary<string, string>(),
        });
        await Eventually.BeTrueAsync(() => TryAsync(async () => await (await ConnectAsync()).DisposeAsync()));
        await using var sentinel = await ConnectAsync();
        await Eventually.ReadAsync(() => sentinel.GetServers()[0].SentinelReplicasAsync("ecom"), all => all.Length > 0);
    }

    private static async Task<bool> TryAsync(Func<Task> action)
    {
        try
        {
            await action();
            return true;
        }
        catch (RedisException)
        {
            return false;
        }
    }

    private Task<ConnectionMultiplexer> ConnectAsync() =>
        ConnectionMultiplexer.SentinelConnectAsync(Configuration + ",allowAdmin=true,asyncTimeout=60000");
}
