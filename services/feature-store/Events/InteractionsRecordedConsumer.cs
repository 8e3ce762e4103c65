using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Records visitor interactions.</summary>
[Batched]
internal sealed class InteractionsRecordedConsumer(EventWriter recorder, TimeProvider clock)
    : IConsumer<InteractionsRecorded>
{
    public async Task Consume(ConsumeContext<InteractionsRecorded> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(
            Telemetry.Source,
            "process interactions-recorded",
            message.Interactions.Select(interaction => interaction.TraceParent));
        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        var receivedAt = message.Interactions.Max(interaction => interaction.ReceivedAt);
        Telemetry.Lag.Record((clock.GetUtcNow() - receivedAt).TotalSeconds);
    }
}
