using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Replaces the purchases of an order with those of its newest version.</summary>
internal sealed class OrderChangedConsumer(OrderChangeStore changes, BrowserLinkStore links, ListUpdater updater)
    : IConsumer<OrderChanged>
{
    public async Task Consume(ConsumeContext<OrderChanged> context)
    {
        var (change, cancellation) = (context.Message, context.CancellationToken);
        if ((change.Current.Order ?? change.Previous.Order) is not { } order)
        {
            return;
        }

        // Also runs for a redelivered message, because the first attempt may have been interrupted here.
        var visitors = await changes.ApplyAsync(InboxEntry.From(context), change, cancellation);
        var owners = await links.MergeAsync([.. visitors.Select(visitor => (visitor, order.PlacedAt))], cancellation);
        await updater.ApplyAsync([.. visitors.Union(owners)], cancellation);
    }
}
