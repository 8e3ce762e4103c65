using StackExchange.Redis;

namespace Ecom.Cli.Services;

/// <summary>
/// Tells the services that Redis was stopped in order, so that they need not make again what it holds.
/// </summary>
/// <remarks>
/// A server that starts again may lack its last writes. So the last thing that is written to it, after every service
/// has stopped, is that the services' markers are closed: a server that still knows this knows all that came before.
/// Such a marker is opened once, before the services start; a crash afterwards counts as a loss, as ever.
/// </remarks>
/// <param name="configuration">StackExchange.Redis configuration of the instance's own server.</param>
internal sealed class OrderlyRedis(string configuration)
{
    /// <summary>Call it when no service runs any more, right before the server is stopped.</summary>
    /// <returns>False if the server does not answer or cannot write: its next start counts as a loss.</returns>
    public Task<bool> TryCloseAsync() => TryUpdateMarkersAsync((marker, run) => marker.Close(run));

    /// <summary>Call it when the server has started, before any service does.</summary>
    /// <returns>False if the server does not answer or cannot write: this start counts as a loss.</returns>
    public Task<bool> TryOpenAsync() => TryUpdateMarkersAsync((marker, run) => marker.Open(run));

    // On disk before anything that follows: else a crash would leave a closed marker that is no longer true.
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
        var found = (RedisValue[]?)await database.ScriptEvaluateAsync(RedisMarker.ReadScript, [key]);
        if (found is not [var run, { IsNull: false } stored])
        {
            // The service does not use Redis, or has not started yet.
            return true;
        }

        var marker = RedisMarker.Parse(stored.ToString());
        var updated = update(marker, run.ToString());
        return updated == marker
            || (bool)await database.ScriptEvaluateAsync(
                RedisMarker.SetIfUnchangedScript, [key, key], [run, stored, updated.ToString()]);
    }
}
