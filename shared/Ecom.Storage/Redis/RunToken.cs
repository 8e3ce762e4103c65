using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>Stands in for the run id of a server that does not report one.</summary>
/// <remarks>
/// The token is the hash of a random script. Since version 7, Redis neither saves nor replicates its script cache, so
/// only the process that loaded the script knows it.
/// </remarks>
internal static class RunToken
{
    /// <summary>Returns the token stored at a key, after replacing it if it belongs to another process.</summary>
    public static async Task<string> ReadAsync(IServer server, RedisKey key)
    {
        var database = server.Multiplexer.GetDatabase();
        var stored = (string?)await database.StringGetAsync(key);
        if (stored is not null && await IsCurrentAsync(server.ExecuteAsync, stored))
        {
            return stored;
        }

        var created = await server.ExecuteAsync("SCRIPT", "LOAD", $"return '{Guid.NewGuid():N}'");
        return await database.ReplaceAsync(key, stored, (string)created!);
    }

    public static async Task<bool> IsCurrentAsync(Func<string, object[], Task<RedisResult>> execute, string token) =>
        (bool)(await execute("SCRIPT", ["EXISTS", token]))[0];
}
