using Ecom.ServiceDefaults.Privacy;
using StackExchange.Redis;

namespace Ecom.Recommendation.Storage;

/// <summary>Takes erased visitors out of Redis.</summary>
internal sealed class RedisErasure(
    ReturnedIds returned,
    ListStore lists,
    ImportedVisitors imported,
    GenerationStore generations,
    IConnectionMultiplexer redis)
{
    private const int KeptGenerations = 20;

    // Kept in Redis, so that it is lost together with the deletions before it.
    private const string SweptKey = "recommendation:swept-erasures";

    // From reading a history until its values reach Redis: many times as long as that takes.
    private static readonly TimeSpan _underWay = TimeSpan.FromMinutes(5);

    public async Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        await imported.EraseAsync(visitors);
        var known = await generations.ReadAllAsync(KeptGenerations, cancellation);
        await lists.EraseAsync(visitors, known.Select(generation => generation.Number));
    }

    /// <summary>
    /// Erases those who were erased after their history was read. Call it when their values are written: an erasure
    /// that it doesn't see yet deletes them later.
    /// </summary>
    public async Task EraseAgainAsync(VisitorHistories written, CancellationToken cancellation)
    {
        var visitors = written.Visitors.Select(history => history.Visitor);
        if (await returned.FindAmongAsync(visitors, cancellation) is { Count: > 0 } gone)
        {
            await EraseAsync(gone, cancellation);
        }
    }

    /// <summary>Erases all who came back, if anybody was erased since the last sweep.</summary>
    public async Task SweepAsync(CancellationToken cancellation)
    {
        var erased = await returned.CountErasedAsync(_underWay, cancellation);
        if (erased > 0 && (long?)await redis.GetDatabase().StringGetAsync(SweptKey) != erased)
        {
            await EraseAgainAsync(cancellation);
            await redis.GetDatabase().StringSetAsync(SweptKey, erased);
        }
    }

    /// <summary>Erases all who came back: with an older state of Redis, or with a write that failed.</summary>
    public async Task EraseAgainAsync(CancellationToken cancellation)
    {
        await foreach (var visitors in returned.FindAsync(ListStore.VisitorPrefixes, cancellation))
        {
            await EraseAsync(visitors, cancellation);
        }
    }
}
