using Ecom.Contracts.Behaviour;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Counts the shop's custom events, so that audiences can use them.</summary>
[Batched]
internal sealed class CustomEventsRecordedConsumer(CustomerHistoryWriter history) : IConsumer<CustomEventsRecorded>
{
    public Task Consume(ConsumeContext<CustomEventsRecorded> context) =>
        history.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}
