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
    private const string Run = "local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)') ";

    // A marker is "id", or "id life run": see the services' RedisEpoch. A closed one has "-" for the run.
    private const string Close = Run + """
        for _, key in ipairs(KEYS) do
            local id, life, continued = string.match(redis.call('GET', key) or '', '^(%x+) ?(%x*) ?(%S*)$')
            if id then
                redis.call('SET', key, id .. ' ' .. (continued == run and life or run) .. ' -')
            end
        end
        """;

    private const string Open = Run + """
        for _, key in ipairs(KEYS) do
            local closed = string.match(redis.call('GET', key) or '', '^(%x+ %x+ )-$')
            if closed then
                redis.call('SET', key, closed .. run)
            end
        end
        """;

    private static readonly RedisKey[] _markers =
        [.. ServiceDefinition.All.Select(service => (RedisKey)$"{service.Name}:marker")];

    /// <summary>Call it when no service runs any more, right before the server is stopped.</summary>
    /// <returns>False if the server does not answer or cannot write: its next start counts as a loss.</returns>
    public Task<bool> TryCloseAsync() => TryRunAsync(Close);

    /// <summary>Call it when the server has started, before any service does.</summary>
    /// <returns>False if the server does not answer or cannot write: this start counts as a loss.</returns>
    public Task<bool> TryOpenAsync() => TryRunAsync(Open);

    // On disk before anything that follows: else a crash would leave a closed marker that is no longer true.
    private async Task<bool> TryRunAsync(string script)
    {
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(configuration + ",allowAdmin=true");
            var server = redis.GetServers()[0];
            await server.ConfigSetAsync("appendfsync", "always");
            try
            {
                await redis.GetDatabase().ScriptEvaluateAsync(script, _markers);
            }
            finally
            {
                await server.ConfigSetAsync("appendfsync", "everysec");
            }

            return true;
        }
        catch (Exception failure) when (failure is RedisException or TimeoutException)
        {
            return false;
        }
    }
}
