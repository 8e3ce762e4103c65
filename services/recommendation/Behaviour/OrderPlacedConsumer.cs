using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>
/// Records purchases, to exclude them from recommendations and to count which products are bought together.
/// </summary>
[Batched]
internal sealed class OrderPlacedConsumer(
    VisitorStore visitors,
    BrowserLinkStore links,
    OutcomeStore outcomes,
    ListUpdater updater,
    ImportedVisitorStore imported)
    : IConsumer<OrderPlaced>
{
    public async Task Consume(ConsumeContext<OrderPlaced> context)
    {
        var order = context.Message;
        if (order.Source.IsBot)
        {
            return;
        }

        await outcomes.RecordAsync(OutcomeEvent.From(order), context.CancellationToken);
        await visitors.RecordAsync(VisitorUpdate.From(InboxEntry.From(context), order), context.CancellationToken);

        // Runs before the acknowledgement, also on redelivery, so that no response contains the purchased products.
        foreach (var visitor in VisitorUpdate.GetBuyers(order))
        {
            await (order.Backfill
                ? imported.AddAsync([visitor], context.CancellationToken)
                : UpdateVisitorAsync(visitor, order.PlacedAt, context.CancellationToken));
        }
    }

    private async Task UpdateVisitorAsync(string visitor, DateTimeOffset at, CancellationToken cancellation) =>
        await updater.ApplyAsync(
            [visitor, .. await links.MergeAsync([(visitor, at)], cancellation)], cancellation);
}
