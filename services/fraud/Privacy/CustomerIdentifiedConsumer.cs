using Ecom.Contracts.Customers;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Privacy;

/// <summary>Merges two customers, or links a customer to a browser's payments and to the device.</summary>
[Batched]
internal sealed class CustomerIdentifiedConsumer(FeatureWriter writer, ImportQueueStore imports, MergeStore merges)
    : IConsumer<CustomerIdentified>
{
    public Task Consume(ConsumeContext<CustomerIdentified> context) => context.Message switch
    {
        { MergedId: { } source } merge => merges.MergeAsync(source, merge.CustomerId, context.CancellationToken),
        { Backfill: true } past =>
            imports.AddAsync(InboxEntry.From(context, past.EventId), past, context.CancellationToken),
        var live => writer.RecordAsync(live.EventId, TrustedEvents.From(live), context.CancellationToken),
    };
}
