using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Counts cancellations.</summary>
[Batched]
internal sealed class OrderCancelledConsumer(EventWriter recorder, TimeProvider clock) : IConsumer<OrderCancelled>
{
    public async Task Consume(ConsumeContext<OrderCancelled> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process order-cancelled", [message.TraceParent]);
        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
