using Ecom.Contracts.Behaviour;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Visits;

/// <summary>Records visits, searches and product views.</summary>
[Batched]
internal sealed class InteractionsRecordedConsumer(VisitWriter visits) : IConsumer<InteractionsRecorded>
{
    public Task Consume(ConsumeContext<InteractionsRecorded> context) =>
        visits.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}
