using Ecom.Import.Events;

namespace Ecom.Import.Sending;

/// <summary>Sends a prepared shop: the catalogue first, then the events in order, a few requests at a time.</summary>
public sealed class ShopSender(IngestionGateway gateway)
{
    /// <summary>More requests at once gain little: the server commits them together anyway.</summary>
    public const int RequestsInFlight = 4;

    /// <returns>Verdicts on the products.</returns>
    public async Task<Tally> SendProductsAsync(
        IEnumerable<ReadOnlyMemory<byte>> products, CancellationToken cancellation)
    {
        var tally = new Tally();
        foreach (var batch in EventBatches.Cut(products, product => product.Length))
        {
            foreach (var verdict in await gateway.PutProductsAsync(batch, cancellation))
            {
                tally.Count(verdict, lines: 0);
            }
        }

        return tally;
    }

    /// <summary>Sends the batches that are not done yet.</summary>
    /// <param name="events">All events.</param>
    /// <param name="done">Numbers of batches that were sent before.</param>
    /// <param name="finished">Called for each finished batch, one call at a time.</param>
    /// <param name="cancellation">Stops between batches; what is under way is dropped.</param>
    public async Task SendEventsAsync(
        IEnumerable<PreparedEvent> events, IReadOnlySet<int> done, Action<SentBatch> finished,
        CancellationToken cancellation)
    {
        var batches = EventBatches.Cut(events, item => item.Json.Length).Index()
            .Where(batch => !done.Contains(batch.Index));
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = RequestsInFlight,
            CancellationToken = cancellation,
        };
        var single = new Lock();
        await Parallel.ForEachAsync(batches, options, async (batch, cancel) =>
        {
            var verdicts = await gateway.SendEventsAsync(batch.Item.Select(item => item.Json), cancel);
            lock (single)
            {
                finished(new SentBatch(batch.Index, batch.Item, [.. batch.Item.Zip(verdicts)]));
            }
        });
    }
}

/// <summary>A batch and what the server said of each event in it.</summary>
/// <param name="Number">Its number among all batches.</param>
/// <param name="Events">What was sent.</param>
/// <param name="Verdicts">The events with their verdicts.</param>
public sealed record SentBatch(
    int Number, IReadOnlyList<PreparedEvent> Events, IReadOnlyList<(PreparedEvent Event, Verdict Verdict)> Verdicts)
{
    public Tally Tally()
    {
        var tally = new Tally();
        foreach (var (item, verdict) in Verdicts)
        {
            // What follows from an order, such as its refund, brings no lines of its own.
            var isOwn = item.Lines > 0 || item.Rows.Count == 0;
            tally.Count(isOwn ? verdict : verdict with { RejectedLines = [] }, item.Lines);
        }

        return tally;
    }
}
