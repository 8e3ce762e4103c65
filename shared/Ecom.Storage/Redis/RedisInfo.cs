using System.Globalization;
using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>The response to <c>INFO</c>. Managed servers may omit any field, or forbid the command.</summary>
internal sealed class RedisInfo(string text)
{
    public string? Run => this["run_id"];

    public long EvictedKeys => GetNumber("evicted_keys") ?? 0;

    /// <summary>The memory limit in bytes: 0 if there is none, and -1 if it is unknown.</summary>
    public long MaxMemory => GetNumber("maxmemory") ?? -1;

    /// <summary>The policy by which the server evicts keys; null if it does not, or does not say.</summary>
    public string? EvictionPolicy => this["maxmemory_policy"] is var policy and not "noeviction" ? policy : null;

    public string? this[string field]
    {
        get
        {
            var at = text.IndexOf($"\n{field}:", StringComparison.Ordinal);
            if (at < 0)
            {
                return null;
            }

            var rest = text.AsSpan(at + field.Length + 2);
            return (rest.IndexOfAny('\r', '\n') is >= 0 and var end ? rest[..end] : rest).ToString();
        }
    }

    public static Task<RedisInfo> ReadAsync(IServer server) => ReadAsync(() => server.ExecuteAsync("INFO"));

    /// <summary>Sends the command. If it is forbidden, the result has no fields.</summary>
    public static async Task<RedisInfo> ReadAsync(Func<Task<RedisResult>> send)
    {
        try
        {
            return new((string?)await send() ?? "");
        }
        catch (Exception error) when (IsForbidden(error))
        {
            return new("");
        }
    }

    // The connection string disables the command, an ACL denies it, or the server does not know it.
    private static bool IsForbidden(Exception error) =>
        error is RedisCommandException
        || (error is RedisServerException && error.Message.Split(' ')[0] is "NOPERM" or "ERR");

    private long? GetNumber(string field) =>
        long.TryParse(this[field], CultureInfo.InvariantCulture, out var number) ? number : null;
}
