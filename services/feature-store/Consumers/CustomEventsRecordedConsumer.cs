using Ecom.Contracts.Behaviour;
using Ecom.FeatureStore.Storage;
using Ecom.Features;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Telemetry;
using MassTransit;

namespace Ecom.FeatureStore.Consumers;

/// <summary>Stores custom events and counts those that the shop has configured.</summary>
[Gathered]
internal sealed class CustomEventsRecordedConsumer(EventRecorder recorder, TimeProvider clock)
    : IConsumer<CustomEventsRecorded>
{
    public async Task Consume(ConsumeContext<CustomEventsRecorded> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(
            Telemetry.Source, "process custom-events-recorded", message.Events.Select(custom => custom.TraceParent));
        await recorder.RecordAsync(InboxEntry.Of(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.Events.Max(custom => custom.ReceivedAt)).TotalSeconds);
    }
}
