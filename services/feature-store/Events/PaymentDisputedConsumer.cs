using Ecom.Contracts.Payments;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Counts disputes, with the card, device and customer of their payment.</summary>
internal sealed class PaymentDisputedConsumer(EventWriter recorder, TimeProvider clock) : IConsumer<PaymentDisputed>
{
    public async Task Consume(ConsumeContext<PaymentDisputed> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process payment-disputed", [message.TraceParent]);
        await recorder.RecordDisputeAsync(InboxEntry.From(context), message, context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
