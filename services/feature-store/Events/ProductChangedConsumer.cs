using Ecom.Contracts.Catalogue;
using Ecom.Features;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Records product prices.</summary>
[Batched]
internal sealed class ProductChangedConsumer(EventWriter recorder, TimeProvider clock) : IConsumer<ProductChanged>
{
    public async Task Consume(ConsumeContext<ProductChanged> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process product-changed", [message.TraceParent]);
        await recorder.RecordAsync(InboxEntry.From(context), ShopEvents.From(message), context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
