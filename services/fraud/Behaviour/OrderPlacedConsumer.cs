using Ecom.Contracts.Orders;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Behaviour;

/// <summary>Records when a customer first ordered, and the device and address of each order.</summary>
[Batched]
internal sealed class OrderPlacedConsumer(FeatureWriter writer, ImportQueueStore imports) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) => context.Message.Backfill
        ? imports.AddAsync(
            InboxEntry.From(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, TrustedEvents.From(context.Message), context.CancellationToken);
}
