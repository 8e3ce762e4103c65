using Ecom.Contracts.Profiles;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Stores the segments of many customers.</summary>
[Batched]
internal sealed class SegmentsAssignedConsumer(SalesWriter sales) : IConsumer<SegmentsAssigned>
{
    public Task Consume(ConsumeContext<SegmentsAssigned> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}
