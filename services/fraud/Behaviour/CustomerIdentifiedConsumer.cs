using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Behaviour;

/// <summary>Links a browser's payments to the identified customer, and the customer to the device.</summary>
[Batched(InBundles = true)]
internal sealed class CustomerIdentifiedConsumer(FeatureWriter writer, ImportQueueStore imports)
    : IConsumer<CustomerIdentified>
{
    public Task Consume(ConsumeContext<CustomerIdentified> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.From(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, ShopEvents.From(context.Message), context.CancellationToken);
}
