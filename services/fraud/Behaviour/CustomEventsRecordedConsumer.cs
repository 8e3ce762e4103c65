using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Behaviour;

/// <summary>Counts the shop's custom events that rules can refer to.</summary>
[Batched]
internal sealed class CustomEventsRecordedConsumer(FeatureWriter writer, ImportQueueStore imports)
    : IConsumer<CustomEventsRecorded>
{
    public Task Consume(ConsumeContext<CustomEventsRecorded> context)
    {
        var entry = InboxEntry.From(context);
        return context.Message.Events.All(custom => custom.Backfill)
            ? imports.AddAsync(entry, context.Message, context.CancellationToken)
            : writer.RecordAsync(entry.MessageId, ShopEvents.From(context.Message), context.CancellationToken);
    }
}
