using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Recommendation.Storage;

/// <summary>Takes erased visitors out of Redis.</summary>
internal sealed class RedisErasure(
    ReturnedIds returned, ListStore lists, ImportedVisitors imported, GenerationStore generations)
{
    private const int KeptGenerations = 20;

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

    /// <summary>Erases those who came back with an older state of Redis.</summary>
    public async Task EraseAgainAsync(CancellationToken cancellation)
    {
        await foreach (var visitors in returned.FindAsync(ListStore.StatePrefix, cancellation))
        {
            await EraseAsync(visitors, cancellation);
        }
    }
}
