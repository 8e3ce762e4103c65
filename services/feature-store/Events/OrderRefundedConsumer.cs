using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Counts refunds and returned goods.</summary>
[Batched]
internal sealed class OrderRefundedConsumer(EventWriter recorder, TimeProvider clock) : IConsumer<OrderRefunded>
{
    public async Task Consume(ConsumeContext<OrderRefunded> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process order-refunded", [message.TraceParent]);
        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
