using Ecom.Hosting;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>Detects Redis restarts, failovers and flushes.</summary>
/// <remarks>
/// An epoch is made of the run ids of the primaries, which change with every start of a server, and of a marker on each
/// that lies among the service's keys, which goes with them. So it changes when a server was restarted (with an
/// append-only file that is flushed every second, its last second may be missing), when a replica took over, and when
/// the data were deleted; and it never comes back after a loss. In a cluster it also names how the slots are divided,
/// and there is none while a slot has no primary that answers.
/// <para>
/// An orderly restart keeps the epoch: see <see cref="RedisMarker"/>.
/// </para>
/// </remarks>
public sealed class RedisEpoch(IConnectionMultiplexer redis, ServiceIdentity identity)
{
    // The client allows INFO only in admin mode, so a script calls it. A node's slots follow the eighth field of its
    // line.
    private const string RunIdAndSlots = """
        local server = redis.call('INFO', 'server')
        local slots = string.find(server, '_mode:cluster', 1, true)
            and string.match(redis.call('CLUSTER', 'NODES'), ' myself,%S+ %S+ %S+ %S+ %S+ %S+ ?([^\n]*)')
        return { string.match(server, 'run_id:(%x+)'), slots or false }
        """;

    // The last known locations of the markers, so that they can be read in the same round trip that confirms those
    // locations.
    private volatile string[] _suffixes = [];

    /// <summary>
    /// Reads the current epoch in one round trip. On each primary it is read after all earlier commands on the same
    /// connection.
    /// </summary>
    /// <exception cref="RedisException">Redis, or a primary of its cluster, cannot be reached.</exception>
    /// <exception cref="RedisTimeoutException">Redis does not respond.</exception>
    public async Task<string> ReadAsync() => (await ReadPrimariesAsync()).Epoch;

    /// <summary>Reads the epoch as part of a batch. This works only with a single primary and no cluster.</summary>
    /// <param name="batch">The batch. Commands that were added earlier are executed first.</param>
    /// <returns>Null if the epoch must be read separately after the batch.</returns>
    public Task<string?> ReadAsync(IBatch batch)
    {
        ArgumentNullException.ThrowIfNull(batch);
        return _suffixes is [""]
            ? ParseAsync(batch.ScriptEvaluateAsync(RedisMarker.ReadScript, [MarkerKey("")]))
            : Task.FromResult<string?>(null);

        static async Task<string?> ParseAsync(Task<RedisResult> pending) =>
            (RedisValue[]?)await pending is [{ IsNull: false } run, { IsNull: false } marker]
                ? EpochId.Create([(run.ToString(), RedisMarker.Parse(marker.ToString()))], slotLayout: null).ToString()
                : null;
    }

    /// <summary>
    /// Reads the current epoch, or returns null while Redis or a primary of its cluster is unreachable.
    /// </summary>
    public async Task<string?> TryReadAsync() => (await TryReadPrimariesAsync())?.Epoch;

    /// <summary>
    /// Finds the servers that currently hold the keys. The client's own list also includes dead primaries that were
    /// replaced.
    /// </summary>
    /// <exception cref="RedisException">Redis, or a primary of its cluster, cannot be reached.</exception>
    public async Task<IEnumerable<IServer>> FindServersAsync() =>
        (await ReadPrimariesAsync()).Primaries.Select(primary => primary.Server);

    /// <summary>Like <see cref="TryReadAsync"/>, but also returns the primaries.</summary>
    public async Task<EpochReading?> TryReadPrimariesAsync()
    {
        try
        {
            return await ReadPrimariesAsync();
        }
        catch (Exception error) when (error is RedisException or RedisTimeoutException)
        {
            return null;
        }
    }

    /// <summary>Like <see cref="ReadAsync()"/>, but also returns the primaries.</summary>
    public async Task<EpochReading> ReadPrimariesAsync()
    {
        var servers = Array.FindAll(redis.GetServers(), server => server.IsConnected && !server.IsReplica);
        if (servers.Length == 0)
        {
            throw new RedisException("No primary is connected.");
        }

        var pending = Task.WhenAll(servers.Select(ReadNodeAsync));
        var expected = _suffixes;
        var early = Task.WhenAll(expected.Select(ReadMarkerAsync));

        // The client may know a server both by its name and by its address.
        var nodes = (await pending).DistinctBy(node => node.Run).ToArray();
        var slots = nodes.Select(node => node.Slots).OfType<ClusterSlots>().ToArray();
        var isCluster = slots.Length > 0;
        if (isCluster && !ClusterSlots.AreComplete(slots))
        {
            throw new RedisException("Not every slot of the cluster has one connected primary.");
        }

        var owners = Array.FindAll(nodes, node => node.Slots is not { IsEmpty: true });
        var suffixes = Array.ConvertAll(owners, node => node.Slots is { } own ? $":{{{own.FindTag(redis)}}}" : "");
        _suffixes = suffixes;
        var markers = await (suffixes.SequenceEqual(expected) ? early : Task.WhenAll(suffixes.Select(ReadMarkerAsync)));
        RedisPrimary[] primaries = [.. owners.Select((node, at) =>
            new RedisPrimary(node.Server, node.Run, suffixes[at], MarkerKey(suffixes[at]), markers[at]))];
        var epoch = EpochId.Create(
            [.. primaries.Select(primary => (primary.Run, RedisMarker.Parse(primary.Marker)))],
            isCluster ? ClusterSlots.HashLayout(slots) : null);
        var isSettled = isCluster ? !slots.Any(own => own.AreMoving) : primaries.Length == 1;
        return new(epoch.ToString(), primaries, isSettled);
    }

    private static async Task<(IServer Server, string Run, ClusterSlots? Slots)> ReadNodeAsync(IServer server) =>
        (RedisValue[]?)await server.ExecuteAsync("EVAL", RunIdAndSlots, 0) is [{ IsNull: false } run, var slots]
            ? (server, run.ToString(), slots.IsNull ? null : new ClusterSlots(slots.ToString()))
            : throw new RedisException("INFO server names no run_id.");

    private RedisKey MarkerKey(string suffix) => RedisMarker.GetKey(identity.Name) + suffix;

    private async Task<string> ReadMarkerAsync(string suffix)
    {
        var key = MarkerKey(suffix);
        var database = redis.GetDatabase();
        if ((string?)await database.StringGetAsync(key) is { } found)
        {
            return found;
        }

        // If several replicas find no marker at the same time, they all use the first one written.
        await database.StringSetAsync(key, Guid.NewGuid().ToString("N"), when: When.NotExists);
        return (string?)await database.StringGetAsync(key)
            ?? throw new RedisException("The marker vanished while it was read.");
    }
}
