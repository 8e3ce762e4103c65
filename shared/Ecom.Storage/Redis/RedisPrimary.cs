using StackExchange.Redis;

namespace Ecom.Storage.Redis;

/// <summary>A Redis primary as observed when an epoch was read.</summary>
/// <param name="Server">The server.</param>
/// <param name="Run">Its run id.</param>
/// <param name="Suffix">
/// The key suffix that places a key on this primary: a hash tag in a cluster, otherwise empty.
/// </param>
/// <param name="MarkerKey">The key of the service's marker on it.</param>
/// <param name="Marker">The marker's value.</param>
public sealed record RedisPrimary(IServer Server, string Run, string Suffix, RedisKey MarkerKey, string Marker)
{
    /// <summary>Sets a key on this primary, unless its run id or marker has changed since it was found.</summary>
    /// <param name="key">A key that ends with <see cref="Suffix"/>.</param>
    /// <param name="value">The value.</param>
    /// <param name="timeToLive">The time until the key expires.</param>
    public async Task<bool> TrySetAsync(RedisKey key, string value, TimeSpan timeToLive) =>
        (bool)await Server.Multiplexer.GetDatabase().ScriptEvaluateAsync(
            RedisMarker.SetIfUnchangedScript,
            [MarkerKey, key],
            [Run, Marker, value, "PX", (long)timeToLive.TotalMilliseconds]);

    /// <summary>
    /// Returns true if the append-only file cannot contain half a transaction from before the last start: there is no
    /// file, it was rewritten since, or the primary <see cref="IsStrictAsync">is strict</see>. Otherwise starts the
    /// first rewrite, unless one is running.
    /// </summary>
    public async Task<bool> TryEnsureCleanFileAsync()
    {
        var info = await Server.InfoRawAsync("persistence") ?? throw new RedisException("INFO returned nothing.");
        var isNeverRewritten = Has("aof_last_rewrite_time_sec:-1");
        if (!Has("aof_enabled:1")
            || (!isNeverRewritten && Has("aof_last_bgrewrite_status:ok"))
            || await IsStrictAsync())
        {
            return true;
        }

        if (isNeverRewritten && Has("aof_rewrite_in_progress:0"))
        {
            await BeginRewriteAsync();
        }

        return false;

        bool Has(string field) => info.Contains(field, StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns whether the primary rejects a truncated append-only file at startup. Returns false if the setting cannot
    /// be read.
    /// </summary>
    /// <remarks>
    /// A Redis that is not strict and finds its file truncated inside a transaction leaves the partial transaction in
    /// the file and executes it at the next start.
    /// </remarks>
    public async Task<bool> IsStrictAsync()
    {
        try
        {
            return await Server.ConfigGetAsync("aof-load-truncated") is [{ Value: "no" }];
        }
        catch (Exception error) when (error is RedisServerException or RedisCommandException)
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
            // Another service started the rewrite first, or the command is not permitted.
        }
    }
}

/// <summary>An epoch with the primaries that it is made of.</summary>
/// <param name="Epoch">The epoch.</param>
/// <param name="Primaries">All primaries that hold keys.</param>
/// <param name="IsSettled">
/// Whether each key has exactly one location: no slot is being moved and no two primaries share keys.
/// </param>
public sealed record EpochReading(string Epoch, IReadOnlyList<RedisPrimary> Primaries, bool IsSettled);
