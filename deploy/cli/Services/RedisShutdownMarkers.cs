using StackExchange.Redis;

namespace Ecom.Cli.Services;

/// <summary>Marks a clean shutdown of Redis, so that the services do not need to rebuild its data.</summary>
/// <remarks>
/// A restarted server may have lost its last writes. So the final write, after all services have stopped, closes their
/// markers: if that write survived, so did all earlier ones. Closed markers are reopened once before the services
/// start, and a later crash counts as data loss as usual.
/// </remarks>
/// <param name="configuration">StackExchange.Redis configuration of the instance's own server.</param>
internal sealed class RedisShutdownMarkers(string configuration)
{
    /// <summary>Returns the server's run id and the marker at <c>KEYS[1]</c>.</summary>
    private const string ReadScript =
        "return { string.match(redis.call('INFO', 'server'), 'run_id:(%x+)'), redis.call('GET', KEYS[1]) }";

    /// <summary>
    /// Sets <c>KEYS[2]</c> and returns 1 if the run id is still <c>ARGV[1]</c> and the marker at <c>KEYS[1]</c> is
    /// still <c>ARGV[2]</c>; otherwise returns 0. The remaining arguments are the value and options of <c>SET</c>.
    /// </summary>
    private const string SetIfUnchangedScript = """
        local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')
        if run ~= ARGV[1] or redis.call('GET', KEYS[1]) ~= ARGV[2] then return 0 end
        redis.call('SET', KEYS[2], unpack(ARGV, 3))
        return 1
        """;

    /// <summary>Closes the markers. Call it after all services have stopped, just before the server stops.</summary>
    /// <returns>False if the server is unavailable or cannot write. Its next start then counts as data loss.</returns>
    public Task<bool> TryCloseAsync() => TryUpdateMarkersAsync((marker, run) => marker.Close(run));

    /// <summary>Reopens the markers. Call it after the server has started and before any service does.</summary>
    /// <returns>False if the server is unavailable or cannot write. This start then counts as data loss.</returns>
    public Task<bool> TryOpenAsync() => TryUpdateMarkersAsync((marker, run) => marker.Open(run));

    // Flush to disk at once, or a crash could leave a closed marker that is no longer valid.
    private async Task<bool> TryUpdateMarkersAsync(Func<RedisMarker, string, RedisMarker> update)
    {
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(configuration + ",allowAdmin=true");
            var server = redis.GetServers()[0];
            await server.ConfigSetAsync("appendfsync", "always");
            try
            {
                var results = await Task.WhenAll(ServiceDefinition.All.Select(
                    service => TryUpdateAsync(redis.GetDatabase(), RedisMarker.GetKey(service.Name), update)));
                return results.All(isUpdated => isUpdated);
            }
            finally
            {
                await server.ConfigSetAsync("appendfsync", "everysec");
            }
        }
        catch (Exception failure) when (failure is RedisException or TimeoutException)
        {
            return false;
        }
    }

    private static async Task<bool> TryUpdateAsync(
        IDatabase database, RedisKey key, Func<RedisMarker, string, RedisMarker> update)
    {
        var found = (RedisValue[]?)await database.ScriptEvaluateAsync(ReadScript, [key]);
        if (found is not [var run, { IsNull: false } stored])
        {
            // The service does not use Redis, or has not started yet.
            return true;
        }

        var marker = RedisMarker.Parse(stored.ToString());
        var updated = update(marker, run.ToString());
        return updated == marker
            || (bool)await database.ScriptEvaluateAsync(
                SetIfUnchangedScript, [key, key], [run, stored, updated.ToString()]);
    }
}
