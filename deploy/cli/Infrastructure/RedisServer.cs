using System.Net;
using System.Net.Sockets;
using StackExchange.Redis;

namespace Ecom.Cli.Infrastructure;

/// <summary>A Redis server of the instance's own.</summary>
/// <param name="instance">Where it lives.</param>
/// <param name="durable">False for tests: nothing is written to disk, and there are 512 databases.</param>
/// <param name="moreSettings">Further lines of its configuration.</param>
internal sealed class RedisServer(InstanceDirectory instance, bool durable, string moreSettings = "")
{
    public const string Name = "redis";

    private static readonly TimeSpan _patience = TimeSpan.FromSeconds(20);
    private readonly ServerAccount _account = new("redis");

    /// <summary>StackExchange.Redis configuration.</summary>
    public string Configuration => $"127.0.0.1:{instance.Ports.Known(Name)},password={instance.Secret(Name)}";

    public async Task StartAsync(CancellationToken cancellation)
    {
        var isNew = instance.Processes.Find(Name) is null;
        if (isNew)
        {
            await LaunchAsync(cancellation);
        }

        await WaitAsync(ListensAsync);

        // It loads its files now. Next to busy services, which all wait for it, it would get a third of a core.
        using var first = isNew && instance.Processes.Find(Name) is { } loading ? new Precedence(loading.Id) : null;
        await WaitAsync(_ => AnswersAsync());

        Task WaitAsync(Func<CancellationToken, Task<bool>> until) =>
            ServerStart.WaitAsync(instance, Name, until, () => RelaunchAsync(cancellation), cancellation);
    }

    public Task StopAsync(CancellationToken cancellation) =>
        instance.Processes.StopAsync(Name, OwnProcesses.Terminate, _patience, cancellation);

    // It refuses a file that ends in an unfinished write. The services restore what is cut off.
    private async Task RelaunchAsync(CancellationToken cancellation)
    {
        const string CutOff = """
            cd "$1/appendonlydir" || exit
            tail -n 1 appendonly.aof.manifest >last.manifest
            echo y | redis-check-aof --fix last.manifest
            rm last.manifest
            """;

        if (instance.LogTail(Name, lines: 3).Contains("redis-check-aof", StringComparison.Ordinal))
        {
            var folder = await _account.FolderAsync(instance, Name, cancellation);
            var command = _account.Command("sh", "-c", CutOff, "sh", folder);
            var said = await ExternalCommand.RunAsync(command[0], command.Skip(1), cancellation);
            await File.AppendAllLinesAsync(instance.LogOf(Name), [said], cancellation);
        }

        await LaunchAsync(cancellation);
    }

    private async Task LaunchAsync(CancellationToken cancellation)
    {
        var folder = await _account.FolderAsync(instance, Name, cancellation);
        var configuration = Path.Combine(folder, "redis.conf");
        instance.WritePrivate(Path.Combine(Name, "redis.conf"), Settings(folder));
        await _account.OwnAsync(configuration, cancellation);
        instance.Processes.Start(new DetachedStart
        {
            Name = Name,
            Command = _account.Command(DebianPackages.RedisProgram, configuration),
            LogPath = instance.LogOf(Name),
            WorkingDirectory = folder,
            Environment = new Dictionary<string, string>(),
        });
    }

    /// <summary>Whether a client gets in.</summary>
    public async Task<bool> AnswersAsync()
    {
        try
        {
            var quickly = Configuration + ",connectTimeout=2000";
            await using var connection = await ConnectionMultiplexer.ConnectAsync(quickly);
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
            await client.ConnectAsync(IPAddress.Loopback, instance.Ports.Known(Name), cancellation);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private string Settings(string folder) => $"""
        bind 127.0.0.1
        port {instance.Ports.Known(Name)}
        protected-mode yes
        requirepass {instance.Secret(Name)}
        dir "{folder}"
        daemonize no
        # The title would be written over the environment, by which the process is found.
        set-proc-title no
        appendonly {(durable ? "yes" : "no")}
        appendfsync everysec
        # By itself it would leave half a transaction in the file, and execute that at the next start.
        aof-load-truncated no
        # Writing the file again takes a core for seconds: seldom, and without packing it.
        auto-aof-rewrite-percentage 200
        rdbcompression no
        save ""
        maxmemory-policy noeviction
        databases {(durable ? 16 : 512)}
        {moreSettings}

        """;
}
