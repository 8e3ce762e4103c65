using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Behaviour;

/// <summary>Records how much of a customer's spending was refunded.</summary>
[Batched]
internal sealed class OrderRefundedConsumer(FeatureWriter writer, ImportQueueStore imports) : IConsumer<OrderRefunded>
{
    public Task Consume(ConsumeContext<OrderRefunded> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.From(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, ShopEvents.From(context.Message), context.CancellationToken);
}
