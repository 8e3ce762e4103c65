using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Records the interactions of both signed-in and anonymous visitors, ignoring bots.</summary>
[Batched]
internal sealed class InteractionsRecordedConsumer(CustomerHistoryWriter history) : IConsumer<InteractionsRecorded>
{
    public async Task Consume(ConsumeContext<InteractionsRecorded> context)
    {
        using var spans = EventSpans.Start(
            Telemetry.Source,
            "process interactions-recorded",
            context.Message.Interactions
                .Where(item => !item.Source.IsBot)
                .Select(item => item.TraceParent));
        await history.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
    }
}
