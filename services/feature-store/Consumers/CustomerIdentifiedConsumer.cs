using Ecom.Contracts.Customers;
using Ecom.FeatureStore.Storage;
using Ecom.Features;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Telemetry;
using MassTransit;

namespace Ecom.FeatureStore.Consumers;

/// <summary>Records which anonymous ids belong to a customer, and whether the customer objects to profiling.</summary>
[Gathered(InBundles = true)]
internal sealed class CustomerIdentifiedConsumer(EventRecorder recorder, ObjectionStore objections, TimeProvider clock)
    : IConsumer<CustomerIdentified>
{
    public async Task Consume(ConsumeContext<CustomerIdentified> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process customer-identified", [message.TraceParent]);
        await objections.RecordAsync(message, context.CancellationToken);
        await recorder.RecordAsync(InboxEntry.Of(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
