using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>
/// Removes the purchases of a cancelled order. Its products can be shown again and no longer count as a reason or an
/// outcome.
/// </summary>
internal sealed class OrderCancelledConsumer(OrderStore orders, OutcomeStore outcomes, ListUpdater updater)
    : IConsumer<OrderCancelled>
{
    public async Task Consume(ConsumeContext<OrderCancelled> context)
    {
        var visitor = await orders.CancelAsync(
            InboxEntry.From(context), context.Message.OrderId, context.CancellationToken);
        await outcomes.CancelAsync(context.Message.EventId, context.Message.OrderId, context.CancellationToken);

        // Also runs for a redelivered message, because the first attempt may have been interrupted here.
        await updater.ApplyAsync(visitor is null ? [] : [visitor], context.CancellationToken);
    }
}
