using Ecom.Contracts.Orders;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Behaviour;

/// <summary>Corrects what a customer has ordered and had refunded.</summary>
[Batched]
internal sealed class OrderChangedConsumer(FeatureWriter writer, ImportQueueStore imports) : IConsumer<OrderChanged>
{
    public Task Consume(ConsumeContext<OrderChanged> context) => context.Message.Backfill
        ? imports.AddAsync(
            InboxEntry.From(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, TrustedEvents.From(context.Message), context.CancellationToken);
}
