using Ecom.Contracts.Payments;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Assesses a payment. Idempotent: the payment's row shows that it already has a decision.</summary>
[Gathered(InBundles = true)]
internal sealed class PaymentAttemptedConsumer(FraudEngine engine, ImportQueue imports)
    : IConsumer<PaymentAttempted>
{
    public Task Consume(ConsumeContext<PaymentAttempted> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.Of(context, context.Message.EventId), context.Message, context.CancellationToken)
        : engine.DecideAsync(context.Message, Arrival.Bus, context.CancellationToken);
}
