using Ecom.Contracts.Profiles;
using Ecom.Messaging;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Refresh;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Stores the segments assigned to customers by a segmentation, an import or the passage of time.</summary>
internal sealed class SegmentsAssignedConsumer(SegmentStore segments, ListUpdater updater)
    : IConsumer<SegmentsAssigned>
{
    public async Task Consume(ConsumeContext<SegmentsAssigned> context)
    {
        var assigned = context.Message;
        var changed = await segments.AssignAsync(
            InboxEntry.From(context),
            assigned.Customers.ToDictionary(one => one.CustomerId, one => (string?)one.Segment),
            assigned.AssignedAt,
            context.CancellationToken);
        await updater.WriteStatesAsync(changed, context.CancellationToken);
    }
}
