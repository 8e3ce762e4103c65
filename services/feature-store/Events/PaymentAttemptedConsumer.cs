using Ecom.Contracts.Payments;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Events;

/// <summary>Counts payment attempts, and disputes that arrived before their payment.</summary>
[Batched]
internal sealed class PaymentAttemptedConsumer(EventWriter recorder, TimeProvider clock) : IConsumer<PaymentAttempted>
{
    public async Task Consume(ConsumeContext<PaymentAttempted> context)
    {
        var message = context.Message;
        using var spans = EventSpans.Start(Telemetry.Source, "process payment-attempted", [message.TraceParent]);
        await recorder.RecordPaymentAsync(InboxEntry.From(context), message, context.CancellationToken);
        Telemetry.Lag.Record((clock.GetUtcNow() - message.ReceivedAt).TotalSeconds);
    }
}
