using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Records when a customer first ordered, and the device and address of each order.</summary>
[Gathered(InBundles = true)]
internal sealed class OrderPlacedConsumer(FeatureWriter writer, ImportQueue imports) : IConsumer<OrderPlaced>
{
    public Task Consume(ConsumeContext<OrderPlaced> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.Of(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, ShopEvents.From(context.Message), context.CancellationToken);
}
