using Ecom.Hosting;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>Detects Redis restarts, failovers, flushes and evictions.</summary>
/// <remarks>
/// An epoch is made of the run ids of the primaries, which change with every start of a server, and of a marker on each
/// that lies among the service's keys, which goes with them. So it changes when a server was restarted (with an
/// append-only file that is flushed every second, its last second may be missing), when a replica took over, and when
/// keys were flushed or evicted; and it never comes back after a loss. In a cluster it also names how the slots are
/// divided, and there is none while a slot has no primary that responds.
/// <para>
/// An orderly restart keeps the epoch: see <see cref="RedisMarker"/>.
/// </para>
/// </remarks>
public sealed class RedisEpoch(IConnectionMultiplexer redis, ServiceIdentity identity, TimeProvider? clock = null)
{
    private readonly TimeProvider _clock = clock ?? TimeProvider.System;
    private volatile EpochReading? _last;

    /// <summary>The last successful reading, or null if there was none.</summary>
    internal EpochReading? Last => _last;

    /// <summary>
    /// Reads the current epoch. On each primary it is read after all earlier commands on the same connection.
    /// </summary>
    /// <exception cref="RedisException">Redis, or a primary of its cluster, cannot be reached.</exception>
    /// <exception cref="RedisTimeoutException">Redis does not respond.</exception>
    public async Task<string> ReadAsync() => (await ReadPrimariesAsync()).Epoch;

    /// <summary>Reads the epoch as part of a batch. This works only with a single primary and no cluster.</summary>
    /// <param name="batch">The batch. Commands that were added earlier are executed first.</param>
    /// <returns>Null if the epoch must be read separately after the batch.</returns>
    public async Task<string?> ReadAsync(IBatch batch) =>
        _last is { Primaries: [{ Suffix: "", Server: { IsConnected: true, IsReplica: false } } primary] } last
            && await primary.IsUnchangedAsync(batch, batch.ExecuteAsync)
                ? last.Epoch
                : null;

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

        // The client may know a server both by its name and by its address.
        var nodes = (await Task.WhenAll(servers.Select(ReadNodeAsync)))
            .DistinctBy(node => node.Info.Run ?? node.Slots?.Text ?? node.Server.EndPoint.ToString()).ToArray();
        var slots = nodes.Select(node => node.Slots).OfType<ClusterSlots>().ToArray();
        var isCluster = slots.Length > 0;
        if (isCluster && !ClusterSlots.AreComplete(slots))
        {
            throw new RedisException("Not every slot of the cluster has one connected primary.");
        }

        var owners = nodes.Where(node => node.Slots is not { IsEmpty: true });
        var primaries = (await Task.WhenAll(owners.Select(ReadPrimaryAsync))).DistinctBy(one => one.Run).ToArray();
        var epoch = EpochId.Create(
            [.. primaries.Select(primary => (primary.Run, RedisMarker.Parse(primary.Marker)))],
            isCluster ? ClusterSlots.HashLayout(slots) : null);
        var isSettled = isCluster ? !slots.Any(own => own.AreMoving) : primaries.Length == 1;
        var isShortOfMemory = primaries.Any(
            primary => FindEviction(primary.Marker)?.IsOngoing(primary.Info, _clock.GetUtcNow()) == true);
        return _last = new(epoch.ToString(), primaries, isSettled, isShortOfMemory);
    }

    private static async Task<Node> ReadNodeAsync(IServer server)
    {
        var info = await RedisInfo.ReadAsync(server);
        var isCluster = (info["redis_mode"] ?? info["server_mode"]) is { } mode
            ? mode == "cluster"
            : server.ServerType == ServerType.Cluster;
        return new(server, info, isCluster ? ClusterSlots.ParseOwn(await server.ClusterNodesRawAsync() ?? "") : null);
    }

    private static Eviction? FindEviction(string? marker) =>
        marker is null ? null : Eviction.Parse(RedisMarker.Parse(marker).Id);

    private async Task<RedisPrimary> ReadPrimaryAsync(Node node)
    {
        var (server, info, database) = (node.Server, node.Info, redis.GetDatabase());
        var suffix = node.Slots is { } own ? $":{{{own.FindTag(redis)}}}" : "";
        var key = RedisMarker.GetKey(identity.Name) + suffix;
        var run = info.Run ?? await RunToken.ReadAsync(server, key + ":run");
        var marker = (string?)await database.StringGetAsync(key);

        // Under an allkeys policy the marker itself can be evicted, which must not reset the backoff.
        var known = FindEviction(marker ?? _last?.Primaries.FirstOrDefault(one => one.Suffix == suffix)?.Marker);
        if (marker is null || Eviction.Detect(known, run, info, _clock.GetUtcNow()) is not null)
        {
            // The count must be newer than the marker, which another replica may just have replaced.
            info = await RedisInfo.ReadAsync(server);
        }

        var eviction = Eviction.Detect(known, run, info, _clock.GetUtcNow());
        if (marker is null || eviction is not null)
        {
            var id = (eviction ?? known)?.CreateMarkerId() ?? Guid.NewGuid().ToString("N");
            marker = await database.ReplaceAsync(key, marker, id);
        }

        return new(server, run, suffix, key, marker) { Info = info };
    }

    private sealed record Node(IServer Server, RedisInfo Info, ClusterSlots? Slots);
}
