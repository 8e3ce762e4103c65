using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>Atomic compare-and-set operations.</summary>
internal static class ConditionalWrites
{
    // A full Redis accepts DEL, and lets a script that has written go on writing.
    private const string Replace = """
        local found = redis.call('GET', KEYS[1])
        if found and found ~= ARGV[1] then return found end
        redis.call('DEL', KEYS[1])
        redis.call('SET', KEYS[1], ARGV[2])
        return ARGV[2]
        """;

    private const string SetIf = """
        if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
        redis.call('SET', KEYS[2], ARGV[2], 'PX', ARGV[3])
        return 1
        """;

    /// <summary>Replaces a value unless another client did so first. It also works when Redis is full.</summary>
    /// <returns>The value that the key now has.</returns>
    public static async Task<string> ReplaceAsync(this IDatabase database, RedisKey key, string? old, string value) =>
        (string)(await database.ScriptEvaluateAsync(Replace, [key], [old ?? "", value], CommandFlags.NoScriptCache))!;

    /// <summary>Sets a key if another key has the expected value.</summary>
    public static async Task<bool> TrySetIfAsync(
        this IDatabase database, (RedisKey Key, string Value) expected, RedisKey key, string value, TimeSpan expiry) =>
        (bool)await database.ScriptEvaluateAsync(
            SetIf, [expected.Key, key], [expected.Value, value, (long)expiry.TotalMilliseconds]);
}
