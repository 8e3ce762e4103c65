using Ecom.Contracts.Payments;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Screening;

/// <summary>Assesses a payment. Idempotent: the payment's row shows that it already has a decision.</summary>
[Batched]
internal sealed class PaymentAttemptedConsumer(FraudEngine engine, ImportQueueStore imports)
    : IConsumer<PaymentAttempted>
{
    public Task Consume(ConsumeContext<PaymentAttempted> context) => context.Message.Backfill
        ? imports.AddAsync(
            InboxEntry.From(context, context.Message.EventId), context.Message, context.CancellationToken)
        : engine.DecideAsync(context.Message, Arrival.Bus, context.CancellationToken);
}
