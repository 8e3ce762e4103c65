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
    private const int Noted = 1;
    private const int NeedsRewrite = 2;
    private const int AwaitsRewrite = 3;

    // Answers one of the above, or 0 in another epoch. The last argument says that the file needs no rewrite.
    private const string Note = """
        local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')
        if run ~= ARGV[1] or redis.call('GET', KEYS[1]) ~= ARGV[2] then return 0 end
        local held = redis.call('GET', KEYS[2])
        if ARGV[6] == '0' and string.match(held or '', '^%d+ (%S+)$') ~= ARGV[3] then
            local file = redis.call('INFO', 'persistence')
            local function says(what) return string.find(file, what, 1, true) end
            if says('aof_enabled:1') and says('aof_last_rewrite_time_sec:-1') then
                return says('aof_rewrite_in_progress:0') and 2 or 3
            elseif says('aof_enabled:1') and not says('aof_last_bgrewrite_status:ok') then
                return 3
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
    /// Unless it <see cref="IsStrictAsync">is strict</see>, nothing is noted after a crash until its file was
    /// rewritten, which this asks for.
    /// </remarks>
    /// <param name="key">A key of the service that ends with <see cref="Suffix"/>.</param>
    /// <param name="number">The number.</param>
    /// <param name="lifetime">How long the key stays.</param>
    /// <param name="epoch">The epoch with which this primary was found.</param>
    /// <returns>Whether it was noted.</returns>
    public async Task<bool> NoteAsync(RedisKey key, long number, TimeSpan lifetime, string epoch)
    {
        var answer = await TryAsync(isStrict: false);
        if (answer is NeedsRewrite or AwaitsRewrite && await IsStrictAsync())
        {
            answer = await TryAsync(isStrict: true);
        }

        if (answer == NeedsRewrite)
        {
            await BeginRewriteAsync();
        }

        return answer == Noted;

        async Task<int> TryAsync(bool isStrict) => (int)await Server.Multiplexer.GetDatabase().ScriptEvaluateAsync(
            Note, [MarkerKey, key], [Run, Marker, epoch, number, (long)lifetime.TotalMilliseconds, isStrict]);
    }

    /// <summary>Whether it refuses to start with a file that was cut off; false if it does not say.</summary>
    /// <remarks>
    /// Otherwise, Redis that finds its file cut off inside a transaction leaves the start of that in it, and executes
    /// it at the next start after all.
    /// </remarks>
    public async Task<bool> IsStrictAsync()
    {
        try
        {
            return await Server.ConfigGetAsync("aof-load-truncated") is [{ Value: "no" }];
        }
        catch (Exception refused) when (refused is RedisServerException or RedisCommandException)
        {
            return false;
        }
    }

    private async Task BeginRewriteAsync()
    {
        try
        {
            await Server.ExecuteAsync("BGREWRITEAOF");
        }
        catch (RedisServerException)
        {
            // Another service was quicker, or it is not permitted.
        }
    }
}

/// <summary>An epoch with the primaries that it is made of.</summary>
/// <param name="Epoch">The epoch.</param>
/// <param name="Primaries">All that hold keys.</param>
/// <param name="IsSettled">Whether each key has one place: no slot is being moved, no two primaries share keys.</param>
internal sealed record EpochReading(string Epoch, IReadOnlyList<RedisPrimary> Primaries, bool IsSettled);
