using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Behaviour;

/// <summary>
/// Records purchases, to exclude them from recommendations and to count which products are bought together.
/// </summary>
internal sealed class OrderWriter(
    VisitorStore visitors,
    BrowserLinkStore links,
    OutcomeStore outcomes,
    ListUpdater updater,
    ImportedVisitorStore imported)
{
    public async Task RecordAsync(InboxEntry entry, OrderPlaced order, CancellationToken cancellation)
    {
        if (order.Source.IsBot)
        {
            return;
        }

        await outcomes.RecordAsync(OutcomeEvent.From(order), cancellation);
        await visitors.RecordAsync(VisitorUpdate.From(entry, order), cancellation);

        // Runs before the acknowledgement, also on redelivery, so that no response contains the purchased products.
        foreach (var visitor in VisitorUpdate.GetBuyers(order))
        {
            await (order.Backfill
                ? imported.AddAsync([visitor], cancellation)
                : UpdateVisitorAsync(visitor, order.PlacedAt, cancellation));
        }
    }

    private async Task UpdateVisitorAsync(string visitor, DateTimeOffset at, CancellationToken cancellation) =>
        await updater.ApplyAsync(
            [visitor, .. await links.MergeAsync([(visitor, at)], cancellation)], cancellation);
}
