using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using StackExchange.Redis;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// Tracks visitors whose imported history is in the database but not yet in the Redis values that responses use.
/// </summary>
/// <remarks>
/// They are stored in Redis next to those values, so they are lost and restored together. Visitors being processed are
/// in a separate set from new arrivals, so that no concurrent update is missed.
/// </remarks>
internal sealed class ImportedVisitorStore(IConnectionMultiplexer redis, RecentWriteStore recent, TimeProvider clock)
{
    // The keys share a hash tag, because a cluster can only rename within a slot.
    private const string WaitingKey = "recommendation:{imported}:waiting";
    private const string TakenKey = "recommendation:{imported}:taken";

    private const int MaxMessages = Page.MaxItems;

    private readonly MessageBatcher<IReadOnlyCollection<string>> _batches = new(
        MaxMessages,
        async (batch, cancellation) =>
        {
            string[] visitors = [.. batch.SelectMany(visitors => visitors).Distinct()];
            await recent.RecordImportedAsync(visitors, cancellation);
            var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
            using var span = RedisSpans.Start("ZADD");
            await redis.GetDatabase().SortedSetAddAsync(
                WaitingKey, [.. visitors.Select(visitor => new SortedSetEntry(visitor, now))]);
        });

    /// <summary>Adds visitors. Their imported history must already be in the database.</summary>
    public Task AddAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation) =>
        visitors.Count == 0 ? Task.CompletedTask : _batches.WriteAsync(visitors, cancellation);

    /// <summary>
    /// Moves all waiting visitors to the processing set once one has waited for the given time. It does nothing until
    /// the previous set has been processed.
    /// </summary>
    public async Task TakeAsync(TimeSpan wait)
    {
        var database = redis.GetDatabase();
        if (await database.SortedSetRangeByRankWithScoresAsync(WaitingKey, 0, 0) is [var oldest]
            && GetAge(oldest) >= wait)
        {
            await database.KeyRenameAsync(WaitingKey, TakenKey, When.NotExists);
        }
    }

    /// <summary>Returns a batch from the processing set, which is empty when the set is done.</summary>
    public async Task<IReadOnlyCollection<string>> ReadTakenAsync(int count) =>
        (await redis.GetDatabase().SortedSetRangeByRankAsync(TakenKey, 0, count - 1)).ToStringArray()!;

    /// <summary>Removes visitors whose values have been built.</summary>
    public Task RemoveTakenAsync(IReadOnlyCollection<string> visitors) => RemoveAsync(TakenKey, visitors);

    /// <summary>Removes erased visitors.</summary>
    public async Task EraseAsync(IReadOnlyCollection<string> visitors)
    {
        await RemoveAsync(WaitingKey, visitors);
        await RemoveAsync(TakenKey, visitors);
    }

    private Task RemoveAsync(string key, IReadOnlyCollection<string> visitors) =>
        redis.GetDatabase().SortedSetRemoveAsync(key, [.. visitors.Select(visitor => (RedisValue)visitor)]);

    private TimeSpan GetAge(SortedSetEntry entry) =>
        clock.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds((long)entry.Score);
}
