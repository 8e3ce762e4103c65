using Ecom.Contracts.Customers;
using Ecom.Features;
using Ecom.FeatureStore.Events;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Customers;

/// <summary>Records which other ids belong to a customer, and whether the customer objects to profiling.</summary>
[Batched]
internal sealed class CustomerIdentifiedConsumer(
    EventWriter recorder, ObjectionStore objections, MergeStore merges, TimeProvider clock)
    : IConsumer<CustomerIdentified>
{
    public async Task Consume(ConsumeContext<CustomerIdentified> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process customer-identified", [message.TraceParent]);
        await objections.RecordAsync(message, context.CancellationToken);
        if (message.MergedId is { } source)
        {
            await merges.MergeAsync(source, message.CustomerId, context.CancellationToken);
        }

        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
