using Ecom.Recommendation.Visitors;
using Ecom.Storage.Erasure;
using StackExchange.Redis;

namespace Ecom.Recommendation.Lists;

/// <summary>Removes erased visitors from Redis.</summary>
internal sealed class RedisErasureStore(
    ReappearedIds returned,
    ListStore lists,
    ImportedVisitorStore imported,
    GenerationStore generations,
    IConnectionMultiplexer redis)
{
    private const int MaxGenerations = 20;

    // Stored in Redis, so that it is lost together with the deletions that preceded it.
    private const string SweptKey = "recommendation:swept-erasures";

    // A generous upper bound on the time between reading a history and its values reaching Redis.
    private static readonly TimeSpan _inFlight = TimeSpan.FromMinutes(5);

    public async Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        await imported.EraseAsync(visitors);
        var known = await generations.ReadAllAsync(MaxGenerations, cancellation);
        await lists.EraseAsync(visitors, known.Select(generation => generation.Number));
    }

    /// <summary>
    /// Removes visitors who were erased after their history was read. Call it after writing their values. An erasure
    /// that it does not see yet will delete them itself.
    /// </summary>
    public async Task EraseAgainAsync(VisitorHistories written, CancellationToken cancellation)
    {
        var visitors = written.Visitors.Select(history => history.Visitor);
        if (await returned.FindAmongAsync(visitors, cancellation) is { Count: > 0 } erasedIds)
        {
            await EraseAsync(erasedIds, cancellation);
        }
    }

    /// <summary>
    /// Removes all erased visitors that have reappeared, if there was an erasure since the last sweep.
    /// </summary>
    public async Task SweepAsync(CancellationToken cancellation)
    {
        var erased = await returned.CountErasedAsync(_inFlight, cancellation);
        if (erased > 0 && (long?)await redis.GetDatabase().StringGetAsync(SweptKey) != erased)
        {
            await EraseAgainAsync(cancellation);
            await redis.GetDatabase().StringSetAsync(SweptKey, erased);
        }
    }

    /// <summary>
    /// Removes all erased visitors that have reappeared through an older Redis state or a failed write.
    /// </summary>
    public async Task EraseAgainAsync(CancellationToken cancellation)
    {
        await foreach (var visitors in returned.FindAsync(ListStore.VisitorPrefixes, cancellation))
        {
            await EraseAsync(visitors, cancellation);
        }
    }
}
