using Ecom.Cli.Infrastructure;
using StackExchange.Redis;

namespace Ecom.Testing.Infrastructure;

/// <summary>A dedicated Redis server for testing crashes and data loss.</summary>
/// <remarks>It keeps its address, and its append-only file unless <see cref="DeleteFiles"/> is called.</remarks>
public sealed class OwnRedis
{
    /// <summary>Settings that remove the commands which managed servers often forbid.</summary>
    public const string WithoutAdminCommands =
        "rename-command INFO \"\"\nrename-command CONFIG \"\"\nrename-command BGREWRITEAOF \"\"";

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

    /// <summary>Starts the server and waits until it responds.</summary>
    public async Task StartAsync()
    {
        await DebianPackages.EnsureAsync([RedisServer.Name], _ => { }, default);
        if (_instance.Assigned.Count == 0)
        {
            _ = await _instance.Ports.AssignAsync(RedisServer.Name, default);
        }

        await _server.StartAsync(default);
    }

    /// <summary>Sets additional configuration lines, which apply from the next start.</summary>
    public void Configure(string settings) => _server = new RedisServer(_instance, durable: true, settings);

    /// <summary>Restarts the server with an additional TLS port.</summary>
    /// <returns>The address of that port, with the password.</returns>
    public async Task<string> UseTlsAsync(TestCertificate certificate)
    {
        await StopAsync();
        var port = await _instance.Ports.AssignAsync("redis-tls", default);
        Configure($"""
            tls-port {port}
            tls-cert-file {certificate.CertificateFile}
            tls-key-file {certificate.KeyFile}
            tls-auth-clients no
            """);
        await StartAsync();
        return $"127.0.0.1:{port},password={_instance.Secret(RedisServer.Name)}";
    }

    /// <summary>Starts the server for the first time as a cluster node without slots or peers.</summary>
    /// <param name="password">The password shared by all nodes.</param>
    /// <returns>The client port and the cluster bus port.</returns>
    internal async Task<(int Port, int BusPort)> StartAsNodeAsync(string password)
    {
        var busPort = await _instance.Ports.AssignAsync(Bus, default);
        return (await StartWithPeersAsync(password, $"cluster-enabled yes\ncluster-port {busPort}"), busPort);
    }

    /// <summary>Starts the server for the first time with the password of its peers, and returns its port.</summary>
    internal async Task<int> StartWithPeersAsync(string password, string settings)
    {
        var port = await _instance.Ports.AssignAsync(RedisServer.Name, default);
        _instance.SetSecret(RedisServer.Name, password);
        Configure($"{settings}\nmasterauth {password}\nrepl-diskless-sync-delay 0");
        await StartAsync();
        return port;
    }

    /// <summary>Runs a command on a connection of its own.</summary>
    public async Task<RedisResult> ExecuteAsync(string command, params object[] arguments)
    {
        await using var connection = await ConnectionMultiplexer.ConnectAsync(
            Configuration + ",allowAdmin=true,connectTimeout=60000,asyncTimeout=60000");
        return await connection.GetDatabase().ExecuteAsync(command, arguments);
    }

    /// <summary>Evicts every key that a policy allows, and leaves the server without free memory.</summary>
    public Task EvictAsync(string policy) => ExecuteAsync(
        "CONFIG", "SET", "maxmemory-policy", policy, "maxmemory-eviction-tenacity", "100", "maxmemory", "1");

    /// <summary>Stops the server gracefully: everything is on disk.</summary>
    public Task StopAsync() => _server.StopAsync(default);

    /// <summary>Kills the server (−9): what was not yet flushed to the append-only file is gone.</summary>
    public Task KillAsync() =>
        _instance.Processes.StopAsync(RedisServer.Name, Kill, TimeSpan.FromSeconds(20), default);

    /// <summary>Returns the parts of the append-only file as they are on disk, keyed by file name.</summary>
    public Dictionary<string, byte[]> ReadFiles() =>
        Directory.GetFiles(Data).ToDictionary(file => Path.GetFileName(file), File.ReadAllBytes);

    /// <summary>Replaces the append-only file. The server must be stopped.</summary>
    public void ReplaceFiles(Dictionary<string, byte[]> files)
    {
        Directory.Delete(Data, recursive: true);
        Directory.CreateDirectory(Data);
        foreach (var (name, bytes) in files)
        {
            File.WriteAllBytes(Path.Combine(Data, name), bytes);
        }
    }

    /// <summary>Deletes the data of the stopped server, simulating a lost disk.</summary>
    public void DeleteFiles() => ServerAccount.Purge(_instance, RedisServer.Name);
}
