using Ecom.Contracts.Behaviour;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Counts the shop's custom events, so that audiences can use them.</summary>
[Gathered]
internal sealed class CustomEventsRecordedConsumer(CustomerHistory history) : IConsumer<CustomEventsRecorded>
{
    public Task Consume(ConsumeContext<CustomEventsRecorded> context) =>
        history.RecordAsync(InboxEntry.Of(context), context.Message, context.CancellationToken);
}
