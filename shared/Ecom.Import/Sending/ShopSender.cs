using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>Sends a prepared shop: the catalogue first, then the events in order, a few requests at a time.</summary>
public sealed class ShopSender(IngestionGateway gateway)
{
    /// <summary>Higher concurrency gains little, because the server commits concurrent requests together.</summary>
    public const int RequestsInFlight = 4;

    /// <returns>The outcomes of the products.</returns>
    public async Task<Tally> SendProductsAsync(
        IEnumerable<ReadOnlyMemory<byte>> products, CancellationToken cancellation)
    {
        var tally = new Tally();
        foreach (var batch in EventBatches.Split(products, product => product.Length))
        {
            foreach (var result in await gateway.PutProductsAsync(batch, cancellation))
            {
                tally.Count(result, lines: 0);
            }
        }

        return tally;
    }

    /// <summary>Sends the batches that are not done yet.</summary>
    /// <param name="events">All events.</param>
    /// <param name="done">Numbers of batches that were sent before.</param>
    /// <param name="finished">Called for each finished batch, one call at a time.</param>
    /// <param name="cancellation">Stops between batches. Batches in flight are abandoned.</param>
    public async Task SendEventsAsync(
        IEnumerable<PreparedEvent> events, IReadOnlySet<int> done, Action<SentBatch> finished,
        CancellationToken cancellation)
    {
        var batches = EventBatches.Split(events, item => item.Json.Length).Index()
            .Where(batch => !done.Contains(batch.Index));
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = RequestsInFlight,
            CancellationToken = cancellation,
        };
        var callbackLock = new Lock();
        await Parallel.ForEachAsync(batches, options, async (batch, cancel) =>
        {
            var results = await gateway.SendEventsAsync(batch.Item.Select(item => item.Json), cancel);
            lock (callbackLock)
            {
                finished(new SentBatch(batch.Index, batch.Item, [.. batch.Item.Zip(results)]));
            }
        });
    }
}

/// <summary>A batch and the server's result for each of its events.</summary>
/// <param name="Number">Its number among all batches.</param>
/// <param name="Events">The events sent.</param>
/// <param name="Results">The events with their results.</param>
public sealed record SentBatch(
    int Number, IReadOnlyList<PreparedEvent> Events, IReadOnlyList<(PreparedEvent Event, ItemResult Verdict)> Results)
{
    public Tally Tally()
    {
        var tally = new Tally();
        foreach (var (item, result) in Results)
        {
            // Events derived from an order, such as its refund, have no lines of their own.
            var isOwn = item.Lines > 0 || item.Rows.Count == 0;
            tally.Count(isOwn ? result : result with { RejectedLines = [] }, item.Lines);
        }

        return tally;
    }
}
