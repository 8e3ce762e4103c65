using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Behaviour;

/// <summary>
/// Records what happens to orders after they were placed. A cancelled product can be shown again and no longer counts
/// as a reason or an outcome, and a returned one does not become due again.
/// </summary>
internal sealed class OrderChangeWriter(
    OrderChangeStore changes, BrowserLinkStore links, ListUpdater updater, ImportedVisitorStore imported)
{
    private readonly MessageBatcher<OrderEvent> _batches = UpsertBatches.Create<OrderEvent>(
        one => one.OrderId,
        async (batch, cancellation) =>
        {
            // The visitors are also updated for a redelivery, because the first attempt may have ended here.
            var visitors = await changes.ApplyAsync(batch, cancellation);
            var isImported = batch.ToLookup(one => one.Message is OrderRefunded { Backfill: true });
            await imported.AddAsync([.. isImported[true].SelectMany(one => visitors[one.OrderId])], cancellation);
            var placed =
                from change in batch.Select(one => one.Message).OfType<OrderChanged>()
                from visitor in visitors[change.OrderId]
                select (visitor, (change.Current.Order ?? change.Previous.Order)!.PlacedAt);
            var owners = await links.MergeAsync(placed, cancellation);
            await updater.ApplyAsync(
                [.. isImported[false].SelectMany(one => visitors[one.OrderId]).Union(owners)], cancellation);
        });

    /// <summary>Records a change, a cancellation or a refund, batched with others.</summary>
    public Task RecordAsync(InboxEntry entry, object message, CancellationToken cancellation)
    {
        var orderId = message switch
        {
            OrderChanged change => (change.Current.Order ?? change.Previous.Order) is null ? null : change.OrderId,
            OrderCancelled cancelled => cancelled.OrderId,
            _ => ((OrderRefunded)message).OrderId,
        };
        return orderId is null ? Task.CompletedTask : _batches.WriteAsync(new(entry, orderId, message), cancellation);
    }
}
