using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Fraud.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Counts the shop's custom events that rules can refer to.</summary>
[Gathered]
internal sealed class CustomEventsRecordedConsumer(FeatureWriter writer, ImportQueue imports)
    : IConsumer<CustomEventsRecorded>
{
    public Task Consume(ConsumeContext<CustomEventsRecorded> context)
    {
        var entry = InboxEntry.Of(context);
        return context.Message.Events.All(custom => custom.Backfill)
            ? imports.AddAsync(entry, context.Message, context.CancellationToken)
            : writer.RecordAsync(entry.MessageId, ShopEvents.From(context.Message), context.CancellationToken);
    }
}
