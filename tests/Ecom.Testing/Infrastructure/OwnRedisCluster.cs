using StackExchange.Redis;

namespace Ecom.Testing.Infrastructure;

/// <summary>
/// A dedicated Redis Cluster of three primaries, each with an append-only file and a third of the slots.
/// </summary>
/// <remarks>Nodes are numbered in the order in which they were added.</remarks>
public sealed class OwnRedisCluster
{
    private const int Primaries = 3;
    private const int Slots = 16_384;

    private readonly string _password = Guid.NewGuid().ToString("n");
    private readonly List<(OwnRedis Server, int Port, int BusPort)> _nodes = [];
    private readonly Func<string> _newFolder;

    internal OwnRedisCluster(Func<string> newFolder) => _newFolder = newFolder;

    /// <summary>StackExchange.Redis configuration.</summary>
    public string Configuration =>
        $"{string.Join(',', _nodes.Select(node => $"127.0.0.1:{node.Port}"))},password={_password}";

    /// <summary>Gets a node, which a test can kill, empty and start.</summary>
    public OwnRedis this[int node] => _nodes[node].Server;

    /// <summary>Sends a command to one node.</summary>
    public async Task<RedisResult> RunAsync(int node, string command, params object[] arguments)
    {
        await using var connection = await ConnectionMultiplexer.ConnectAsync(
            $"{this[node].Configuration},allowAdmin=true,asyncTimeout=60000,connectTimeout=1000,abortConnect=false");
        return await connection.GetServer("127.0.0.1", _nodes[node].Port).ExecuteAsync(command, arguments);
    }

    /// <summary>The id of a node in the cluster.</summary>
    public async Task<string> IdAsync(int node) => (await RunAsync(node, "CLUSTER", "MYID")).ToString();

    /// <summary>Adds a replica of a primary, and waits until it has the data and all nodes know it.</summary>
    /// <returns>The node number of the replica.</returns>
    public async Task<int> AddReplicaAsync(int primary)
    {
        var replica = await AddAsync();
        await MeetAsync(replica);
        var id = await IdAsync(primary);
        await PollAsync(replica, id, "CLUSTER", "NODES");
        await RunAsync(replica, "CLUSTER", "REPLICATE", id);
        await PollAsync(replica, "master_link_status:up", "INFO", "replication");
        for (var node = 0; node < replica; node++)
        {
            await PollAsync(node, $"slave {id}", "CLUSTER", "NODES");
        }

        return replica;
    }

    internal async Task StartAsync()
    {
        for (var node = 0; node < Primaries; node++)
        {
            await AddAsync();
            await RunAsync(node, "CLUSTER", "SET-CONFIG-EPOCH", node + 1);
            await RunAsync(
                node, "CLUSTER", "ADDSLOTSRANGE", node * Slots / Primaries, ((node + 1) * Slots / Primaries) - 1);
            await MeetAsync(node);
        }

        for (var node = 0; node < Primaries; node++)
        {
            await PollAsync(node, "cluster_state:ok", "CLUSTER", "INFO");
        }
    }

    private async Task<int> AddAsync()
    {
        var server = new OwnRedis(_newFolder());
        var (port, busPort) = await server.StartAsNodeAsync(_password);
        _nodes.Add((server, port, busPort));
        return _nodes.Count - 1;
    }

    // Introduces the node to every earlier node, because gossip takes seconds.
    private async Task MeetAsync(int node)
    {
        foreach (var (_, port, busPort) in _nodes[..node])
        {
            await RunAsync(node, "CLUSTER", "MEET", "127.0.0.1", port, busPort);
        }
    }

    private async Task PollAsync(int node, string text, string command, string part) => await Eventually.ReadAsync(
        async () => (await RunAsync(node, command, part)).ToString(),
        response => response.Contains(text, StringComparison.Ordinal));
}
