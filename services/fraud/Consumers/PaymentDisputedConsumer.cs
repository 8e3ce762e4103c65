using Ecom.Contracts.Payments;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Stores a dispute as a label. Idempotent by dispute id. The payment may arrive later.</summary>
internal sealed class PaymentDisputedConsumer(LabelStore labels, ImportQueue imports) : IConsumer<PaymentDisputed>
{
    public Task Consume(ConsumeContext<PaymentDisputed> context) => context.Message.Backfill
        ? imports.AddAsync(InboxEntry.Of(context, context.Message.EventId), context.Message, context.CancellationToken)
        : labels.RecordAsync(context.Message, context.CancellationToken);
}
