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
    /// <summary>Whether the primary reveals the state of its append-only file.</summary>
    public bool ReportsPersistence => Info["aof_enabled"] is not null;

    internal RedisInfo Info { get; init; } = new("");

    /// <summary>Sets a key on this primary, unless it may have lost an earlier write since it was found.</summary>
    /// <param name="key">A key that ends with <see cref="Suffix"/>.</param>
    /// <param name="value">The value.</param>
    /// <param name="timeToLive">The time until the key expires.</param>
    public async Task<bool> TrySetAsync(RedisKey key, string value, TimeSpan timeToLive)
    {
        // Managed servers do not let a script read the run id. So a fence is written first, and the run is checked
        // after it. Whichever process then still has the fence also has every write before it.
        var database = Server.Multiplexer.GetDatabase();
        var fence = (Key: MarkerKey.Append(":fence"), Value: Guid.NewGuid().ToString("N"));
        await database.StringSetAsync(fence.Key, fence.Value);
        return await IsUnchangedAsync(database, Server.ExecuteAsync)
            && await database.TrySetIfAsync(fence, key, value, timeToLive);
    }

    /// <summary>
    /// Returns true if the append-only file cannot contain half a transaction from before the last start: there is no
    /// file, it was rewritten since, or the primary <see cref="IsStrictAsync">is strict</see>. Otherwise starts the
    /// first rewrite, unless one is running.
    /// </summary>
    public async Task<bool> TryEnsureCleanFileAsync()
    {
        var isNeverRewritten = Info["aof_last_rewrite_time_sec"] == "-1";
        if (Info["aof_enabled"] == "0"
            || (!isNeverRewritten && Info["aof_last_bgrewrite_status"] == "ok")
            || await IsStrictAsync())
        {
            return true;
        }

        if (isNeverRewritten && Info["aof_rewrite_in_progress"] == "0")
        {
            await BeginRewriteAsync();
        }

        return false;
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

    /// <summary>Checks the run, the evictions and the marker. All commands are sent before the first await.</summary>
    internal async Task<bool> IsUnchangedAsync(
        IDatabaseAsync database, Func<string, object[], Task<RedisResult>> execute)
    {
        var checks = await Task.WhenAll(
            HasMarkerAsync(),
            HasFieldAsync("stats", "evicted_keys"),
            Info.Run is null ? RunToken.IsCurrentAsync(execute, Run) : HasFieldAsync("server", "run_id"));
        return !checks.Contains(false);

        async Task<bool> HasMarkerAsync() => await database.StringGetAsync(MarkerKey) == Marker;

        async Task<bool> HasFieldAsync(string section, string field) =>
            Info[field] is not { } known
            || (await RedisInfo.ReadAsync(() => execute("INFO", [section])))[field] == known;
    }

    private async Task BeginRewriteAsync()
    {
        try
        {
            await Server.ExecuteAsync("BGREWRITEAOF");
        }
        catch (Exception error) when (error is RedisServerException or RedisCommandException)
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
/// <param name="IsShortOfMemory">Whether a primary evicted keys so recently that a rebuild should wait.</param>
public sealed record EpochReading(
    string Epoch, IReadOnlyList<RedisPrimary> Primaries, bool IsSettled, bool IsShortOfMemory)
{
    /// <summary>Returns whether the same server processes held the keys in an earlier epoch.</summary>
    public bool HasSameRuns(string? earlier) => EpochId.Parse(earlier ?? "").Runs == EpochId.Parse(Epoch).Runs;
}
