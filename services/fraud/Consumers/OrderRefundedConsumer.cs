using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Records how much of a customer's spending was refunded.</summary>
[Gathered]
internal sealed class OrderRefundedConsumer(FeatureWriter writer, ImportQueue imports) : IConsumer<OrderRefunded>
{
    public Task Consume(ConsumeContext<OrderRefunded> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.Of(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, ShopEvents.From(context.Message), context.CancellationToken);
}
