using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Stores custom events and counts those that the shop has configured.</summary>
[Batched]
internal sealed class CustomEventsRecordedConsumer(EventWriter recorder, TimeProvider clock)
    : IConsumer<CustomEventsRecorded>
{
    public async Task Consume(ConsumeContext<CustomEventsRecorded> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(
            Telemetry.Source, "process custom-events-recorded", message.Events.Select(custom => custom.TraceParent));
        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.Events.Max(custom => custom.ReceivedAt)).TotalSeconds);
    }
}
