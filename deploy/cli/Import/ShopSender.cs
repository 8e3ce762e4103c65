using Ecom.Import.Sending;

namespace Ecom.Cli.Import;

/// <summary>Sends a prepared shop: the catalogue first, then the events in order, a few requests at a time.</summary>
internal sealed class ShopSender(IngestionGateway gateway)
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
            tally.Add(Count(await gateway.PutProductsAsync(batch, cancellation)));
        }

        return tally;
    }

    /// <param name="events">All events.</param>
    /// <param name="finished">Receives the outcomes of each batch, one call at a time.</param>
    /// <param name="cancellation">Stops between batches. Batches in flight are abandoned.</param>
    public async Task SendEventsAsync(
        IEnumerable<ReadOnlyMemory<byte>> events, Action<Tally> finished, CancellationToken cancellation)
    {
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = RequestsInFlight,
            CancellationToken = cancellation,
        };
        var callbackLock = new Lock();
        await Parallel.ForEachAsync(EventBatches.Split(events, item => item.Length), options, async (batch, cancel) =>
        {
            var tally = Count(await gateway.SendEventsAsync(batch, cancel));
            lock (callbackLock)
            {
                finished(tally);
            }
        });
    }

    public static Tally Count(IEnumerable<ItemResult> results)
    {
        var tally = new Tally();
        foreach (var result in results)
        {
            tally.Count(result, lines: 0);
        }

        return tally;
    }
}
