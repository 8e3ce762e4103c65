using Ecom.Cli.Infrastructure;

namespace Ecom.Testing.Infrastructure;

/// <summary>A Redis server of one test, for tests of what happens when Redis dies or loses its data.</summary>
/// <remarks>It keeps its address, and its append-only file unless <see cref="DeleteFiles"/> is called.</remarks>
public sealed class OwnRedis
{
    private const int Kill = 9;
    private const string Bus = "redis-bus";

    private readonly InstanceDirectory _instance;
    private RedisServer _server;

    internal OwnRedis(string directory)
    {
        _instance = new InstanceDirectory(directory);
        _server = new RedisServer(_instance, durable: true);
    }

    /// <summary>StackExchange.Redis configuration.</summary>
    public string Configuration => _server.Configuration;

    private string Data => Path.Combine(_instance.Root, RedisServer.Name, "appendonlydir");

    /// <summary>Starts the server and waits until it answers.</summary>
    public async Task StartAsync()
    {
        await DebianPackages.EnsureAsync([RedisServer.Name], _ => { }, default);
        if (_instance.Assigned.Count == 0)
        {
            _ = await _instance.Ports.ForAsync(RedisServer.Name, default);
        }

        await _server.StartAsync(default);
    }

    /// <summary>From the next start on, it has these further lines in its configuration.</summary>
    public void Configure(string settings) => _server = new RedisServer(_instance, durable: true, settings);

    /// <summary>Starts it for the first time as a node of a cluster, without slots and alone.</summary>
    /// <param name="password">That of all nodes.</param>
    /// <returns>Its port for clients, and that for other nodes.</returns>
    internal async Task<(int Port, int BusPort)> StartAsNodeAsync(string password)
    {
        var port = await _instance.Ports.ForAsync(RedisServer.Name, default);
        var busPort = await _instance.Ports.ForAsync(Bus, default);
        _instance.SetSecret(RedisServer.Name, password);
        Configure($"""
            cluster-enabled yes
            cluster-port {busPort}
            masterauth {password}
            repl-diskless-sync-delay 0
            """);
        await StartAsync();
        return (port, busPort);
    }

    /// <summary>Stops the server gracefully: everything is on disk.</summary>
    public Task StopAsync() => _server.StopAsync(default);

    /// <summary>Kills the server (−9): what was not yet flushed to the append-only file is gone.</summary>
    public Task KillAsync() =>
        _instance.Processes.StopAsync(RedisServer.Name, Kill, TimeSpan.FromSeconds(20), default);

    /// <summary>Its append-only file as it is on disk, by the names of its parts.</summary>
    public Dictionary<string, byte[]> ReadFiles() =>
        Directory.GetFiles(Data).ToDictionary(file => Path.GetFileName(file), File.ReadAllBytes);

    /// <summary>Puts another one in its place. The server must be stopped.</summary>
    public void ReplaceFiles(Dictionary<string, byte[]> files)
    {
        Directory.Delete(Data, recursive: true);
        Directory.CreateDirectory(Data);
        foreach (var (name, bytes) in files)
        {
            File.WriteAllBytes(Path.Combine(Data, name), bytes);
        }
    }

    /// <summary>Deletes the data of the stopped server, as a lost disk does.</summary>
    public void DeleteFiles() => ServerAccount.Purge(_instance, RedisServer.Name);
}
