using Ecom.Cli.Infrastructure;
using StackExchange.Redis;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>A temporary private Redis for one evaluation, which is deleted on disposal.</summary>
internal sealed class TransientRedis : IAsyncDisposable
{
    private readonly InstanceDirectory _instance;
    private readonly RedisServer _server;

    private TransientRedis(InstanceDirectory instance, RedisServer server, ConnectionMultiplexer connection) =>
        (_instance, _server, Connection) = (instance, server, connection);

    public ConnectionMultiplexer Connection { get; }

    /// <summary>Starts one, installing the package where permitted.</summary>
    /// <exception cref="SetupException">Redis does not start. The message suggests a remedy.</exception>
    public static async Task<TransientRedis> StartAsync(Action<string> report, CancellationToken cancellation)
    {
        await DebianPackages.EnsureAsync([RedisServer.Name], report, cancellation);
        var name = $"evaluate-{Environment.ProcessId}";
        var instance = new InstanceDirectory(Path.Combine(Repository.Root, ".local", name));
        _ = await instance.Ports.AssignAsync(RedisServer.Name, cancellation);
        instance.SaveState();
        var server = new RedisServer(instance, durable: false);
        await server.StartAsync(cancellation);
        var connection = await ConnectionMultiplexer.ConnectAsync(
            server.Configuration + ",asyncTimeout=60000,allowAdmin=true");
        return new TransientRedis(instance, server, connection);
    }

    public async ValueTask DisposeAsync()
    {
        await Connection.DisposeAsync();
        await _server.StopAsync(CancellationToken.None);
        ServerAccount.Purge(_instance, RedisServer.Name);
        Directory.Delete(_instance.Root, recursive: true);
    }
}
