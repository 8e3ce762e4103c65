using Ecom.Contracts.Payments;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Labels;

/// <summary>Stores a dispute as a label. Idempotent by event id. The payment may arrive later.</summary>
internal sealed class PaymentDisputedConsumer(DisputeStore disputes, ImportQueueStore imports)
    : IConsumer<PaymentDisputed>
{
    public Task Consume(ConsumeContext<PaymentDisputed> context) => context.Message.Backfill
        ? imports.AddAsync(
            InboxEntry.From(context, context.Message.EventId), context.Message, context.CancellationToken)
        : disputes.RecordAsync(context.Message, context.CancellationToken);
}
