using Ecom.Contracts.Behaviour;
using Ecom.Features;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Fraud.Behaviour;

/// <summary>Records which customers were seen on which device and IP address.</summary>
[Batched]
internal sealed class InteractionsRecordedConsumer(FeatureWriter writer, ImportQueueStore imports)
    : IConsumer<InteractionsRecorded>
{
    public async Task Consume(ConsumeContext<InteractionsRecorded> context)
    {
        using var spans = EventSpans.Start(
            Telemetry.Source,
            "process interactions-recorded",
            context.Message.Interactions.Select(interaction => interaction.TraceParent));
        var entry = InboxEntry.From(context);
        var known = context.Message.Interactions.Where(interaction => interaction.CustomerId is not null)
            .ToLookup(interaction => interaction.Backfill);
        await imports.AddAsync(
            entry, context.Message with { Interactions = [.. known[true]] }, context.CancellationToken);
        await writer.RecordAsync(
            entry.MessageId, [.. known[false].SelectMany(ShopEvents.From)], context.CancellationToken);
    }
}
