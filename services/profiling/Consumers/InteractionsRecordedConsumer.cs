using Ecom.Contracts.Behaviour;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Telemetry;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Records the interactions of both signed-in and anonymous visitors, ignoring bots.</summary>
[Gathered]
internal sealed class InteractionsRecordedConsumer(CustomerHistory history) : IConsumer<InteractionsRecorded>
{
    public async Task Consume(ConsumeContext<InteractionsRecorded> context)
    {
        using var spans = EventSpans.Start(
            Telemetry.Source,
            "process interactions-recorded",
            context.Message.Interactions
                .Where(item => !item.Source.IsBot)
                .Select(item => item.TraceParent));
        await history.RecordAsync(InboxEntry.Of(context), context.Message, context.CancellationToken);
    }
}
