using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Counts orders and their lines.</summary>
[Batched]
internal sealed class OrderPlacedConsumer(EventWriter recorder, TimeProvider clock) : IConsumer<OrderPlaced>
{
    public async Task Consume(ConsumeContext<OrderPlaced> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process order-placed", [message.TraceParent]);
        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
