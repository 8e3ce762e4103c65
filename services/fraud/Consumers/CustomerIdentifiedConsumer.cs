using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Links a browser's payments to the identified customer, and the customer to the device.</summary>
[Gathered(InBundles = true)]
internal sealed class CustomerIdentifiedConsumer(FeatureWriter writer, ImportQueue imports)
    : IConsumer<CustomerIdentified>
{
    public Task Consume(ConsumeContext<CustomerIdentified> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.Of(context, context.Message.EventId), context.Message, context.CancellationToken)
        : writer.RecordAsync(context.Message.EventId, ShopEvents.From(context.Message), context.CancellationToken);
}
