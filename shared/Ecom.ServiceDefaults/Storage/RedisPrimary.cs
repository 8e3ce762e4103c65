using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Storage;

/// <summary>A primary of Redis as it was found when an epoch was read.</summary>
/// <param name="Server">The server.</param>
/// <param name="Run">Its run id.</param>
/// <param name="Suffix">Puts a key on it: a hash tag in a cluster, else nothing.</param>
/// <param name="MarkerKey">The key of the service's marker on it.</param>
/// <param name="Marker">What the marker held.</param>
internal sealed record RedisPrimary(IServer Server, string Run, string Suffix, RedisKey MarkerKey, string Marker)
{
    // Answers 1 when it is noted, 2 when the append-only file must be rewritten before, else 0.
    private const string Note = """
        local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')
        if run ~= ARGV[1] or redis.call('GET', KEYS[1]) ~= ARGV[2] then return 0 end
        local held = redis.call('GET', KEYS[2])
        if not held or string.match(held, '^%d+ (%S+)$') ~= ARGV[3] then
            local file = redis.call('INFO', 'persistence')
            local function says(what) return string.find(file, what, 1, true) end
            if says('aof_enabled:1') and says('aof_last_rewrite_time_sec:-1') then
                return says('aof_rewrite_in_progress:0') and 2 or 0
            elseif says('aof_enabled:1') and not says('aof_last_bgrewrite_status:ok') then
                return 0
            end
        end
        redis.call('SET', KEYS[2], ARGV[4] .. ' ' .. ARGV[3], 'PX', ARGV[5])
        return 1
        """;

    /// <summary>
    /// Notes a number, and behind a blank the epoch, if run and marker are still the same at that very moment. Whoever
    /// finds the epoch there later knows that this primary holds all that was written to it before, each once.
    /// </summary>
    /// <remarks>
    /// Redis that finds its file cut off inside a transaction leaves the beginning of that in it, and executes it at
    /// the next start after all. So nothing is noted until such a file was rewritten, which this asks for.
    /// </remarks>
    /// <param name="key">A key of the service that ends with <see cref="Suffix"/>.</param>
    /// <param name="number">The number.</param>
    /// <param name="lifetime">How long the key stays.</param>
    /// <param name="epoch">The epoch with which this primary was found.</param>
    /// <returns>Whether it was noted.</returns>
    public async Task<bool> NoteAsync(RedisKey key, long number, TimeSpan lifetime, string epoch)
    {
        var answer = (int)await Server.Multiplexer.GetDatabase().ScriptEvaluateAsync(
            Note, [MarkerKey, key], [Run, Marker, epoch, number, (long)lifetime.TotalMilliseconds]);
        if (answer != 2)
        {
            return answer == 1;
        }

        try
        {
            await Server.ExecuteAsync("BGREWRITEAOF");
        }
        catch (RedisServerException)
        {
            // Another service was quicker, or it is not permitted.
        }

        return false;
    }
}

/// <summary>An epoch with the primaries that it is made of.</summary>
/// <param name="Epoch">The epoch.</param>
/// <param name="Primaries">All that hold keys.</param>
/// <param name="IsSettled">Whether each key has one place: no slot is being moved, no two primaries share keys.</param>
internal sealed record EpochReading(string Epoch, IReadOnlyList<RedisPrimary> Primaries, bool IsSettled);
