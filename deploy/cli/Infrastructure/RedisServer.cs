using System.Net;
using System.Net.Sockets;
using StackExchange.Redis;

namespace Ecom.Cli.Infrastructure;

/// <summary>The private Redis server of an instance.</summary>
/// <param name="instance">The owning instance.</param>
/// <param name="durable">False for tests: nothing is written to disk, and there are 512 databases.</param>
/// <param name="moreSettings">Further lines of its configuration.</param>
internal sealed class RedisServer(InstanceDirectory instance, bool durable, string moreSettings = "")
{
    public const string Name = "redis";

    // Redis exits with 1 if its append-only file ends in a partial write. The services restore the truncated data.
    private const string RepairFile = """
        [ "$2" = 1 ] && cd "$1/appendonlydir" 2>/dev/null || exit
        tail -n 1 appendonly.aof.manifest >last.manifest
        echo y | redis-check-aof --fix last.manifest
        rm last.manifest
        """;

    private static readonly TimeSpan _stopTimeout = TimeSpan.FromSeconds(20);
    private readonly ServerAccount _account = new("redis");

    /// <summary>StackExchange.Redis configuration.</summary>
    public string Configuration => $"127.0.0.1:{instance.Ports.Get(Name)},password={instance.Secret(Name)}";

    public async Task StartAsync(CancellationToken cancellation)
    {
        if (!instance.Processes.IsSupervised(Name))
        {
            await LaunchAsync(cancellation);
        }

        await ServerStart.WaitAsync(
            instance, Name, async token => await ListensAsync(token) && await IsReadyAsync(), cancellation);
    }

    public Task StopAsync(CancellationToken cancellation) =>
        instance.Processes.StopAsync(Name, InstanceProcesses.Terminate, _stopTimeout, cancellation);

    private async Task LaunchAsync(CancellationToken cancellation)
    {
        var folder = await _account.FolderAsync(instance, Name, cancellation);
        var configuration = Path.Combine(folder, "redis.conf");
        instance.WritePrivate(Path.Combine(Name, "redis.conf"), Settings(folder));
        await _account.SetOwnerAsync(configuration, cancellation);
        instance.Processes.Start(new DetachedStart
        {
            Name = Name,
            Command = _account.Command(DebianPackages.RedisProgram, configuration),
            LogPath = instance.GetLogPath(Name),
            WorkingDirectory = folder,
            Environment = new Dictionary<string, string>(),
            AutoRestart = true,
            Recovery = _account.Command("sh", "-c", RepairFile, "sh", folder),
        });
    }

    /// <summary>Returns whether the server accepts connections.</summary>
    public async Task<bool> IsReadyAsync()
    {
        try
        {
            var configuration = Configuration + ",connectTimeout=2000";
            await using var connection = await ConnectionMultiplexer.ConnectAsync(configuration);
            await connection.GetDatabase().PingAsync();
            return true;
        }
        catch (Exception absent) when (absent is RedisException or TimeoutException)
        {
            return false;
        }
    }

    private async Task<bool> ListensAsync(CancellationToken cancellation)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPAddress.Loopback, instance.Ports.Get(Name), cancellation);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private string Settings(string folder) => $"""
        bind 127.0.0.1
        port {instance.Ports.Get(Name)}
        protected-mode yes
        requirepass {instance.Secret(Name)}
        dir "{folder}"
        daemonize no
        # The title would be written over the environment, by which the process is found.
        set-proc-title no
        {DeploymentFiles.ReadText("redis.conf")}
        {(durable ? "" : "appendonly no\ndatabases 512\ntimeout 0")}
        {moreSettings}

        """;
}
