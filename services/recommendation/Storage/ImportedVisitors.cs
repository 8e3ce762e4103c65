using Ecom.ServiceDefaults.Telemetry;
using StackExchange.Redis;

namespace Ecom.Recommendation.Storage;

/// <summary>
/// Visitors whose imported history is in the tables, but not yet in the values that answers are made of.
/// </summary>
/// <remarks>
/// They are in Redis next to those values, and are lost and restored with them. Visitors who are taken lie apart from
/// those who come, so that nothing that happens meanwhile is forgotten.
/// </remarks>
internal sealed class ImportedVisitors(IConnectionMultiplexer redis, RecentWrites recent, TimeProvider clock)
{
    // One hash tag: a cluster renames within a slot only.
    private const string WaitingKey = "recommendation:{imported}:waiting";
    private const string TakenKey = "recommendation:{imported}:taken";

    /// <summary>Notes visitors; what was imported of them must be in the tables.</summary>
    public async Task AddAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        if (visitors.Count > 0)
        {
            await recent.NoteImportedAsync(visitors, cancellation);
            var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
            using var span = RedisSpans.Start("ZADD");
            await redis.GetDatabase().SortedSetAddAsync(
                WaitingKey, [.. visitors.Select(visitor => new SortedSetEntry(visitor, now))]);
        }
    }

    /// <summary>
    /// Takes all who wait, once nobody came for a while, or one of them has waited for long; not before all who were
    /// taken earlier are removed.
    /// </summary>
    public async Task TakeAsync(TimeSpan quiet, TimeSpan longest)
    {
        var database = redis.GetDatabase();
        var oldest = await database.SortedSetRangeByRankWithScoresAsync(WaitingKey, 0, 0);
        var newest = await database.SortedSetRangeByRankWithScoresAsync(WaitingKey, -1, -1);

        // The first visitor may come between the two reads.
        if (oldest is [var first] && newest is [var last] && (AgeOf(last) >= quiet || AgeOf(first) >= longest))
        {
            await database.KeyRenameAsync(WaitingKey, TakenKey, When.NotExists);
        }
    }

    /// <summary>Some of those who are taken; empty when there are none.</summary>
    public async Task<IReadOnlyCollection<string>> ReadTakenAsync(int count) =>
        (await redis.GetDatabase().SortedSetRangeByRankAsync(TakenKey, 0, count - 1)).ToStringArray()!;

    /// <summary>Removes visitors whose values are made.</summary>
    public Task RemoveTakenAsync(IReadOnlyCollection<string> visitors) => RemoveAsync(TakenKey, visitors);

    /// <summary>Forgets visitors who are erased.</summary>
    public async Task EraseAsync(IReadOnlyCollection<string> visitors)
    {
        await RemoveAsync(WaitingKey, visitors);
        await RemoveAsync(TakenKey, visitors);
    }

    private Task RemoveAsync(string key, IReadOnlyCollection<string> visitors) =>
        redis.GetDatabase().SortedSetRemoveAsync(key, [.. visitors.Select(visitor => (RedisValue)visitor)]);

    private TimeSpan AgeOf(SortedSetEntry entry) =>
        clock.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds((long)entry.Score);
}
