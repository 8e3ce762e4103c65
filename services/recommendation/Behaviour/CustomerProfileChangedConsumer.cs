using Ecom.Contracts.Profiles;
using Ecom.Messaging;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Refresh;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>Stores the segment of a customer whose profile changed.</summary>
internal sealed class CustomerProfileChangedConsumer(SegmentStore segments, ListUpdater updater)
    : IConsumer<CustomerProfileChanged>
{
    public async Task Consume(ConsumeContext<CustomerProfileChanged> context)
    {
        var profile = context.Message;
        var changed = await segments.AssignAsync(
            InboxEntry.From(context),
            new Dictionary<string, string?> { [profile.CustomerId] = profile.Segment },
            profile.ChangedAt,
            context.CancellationToken);
        await updater.WriteStatesAsync(changed, context.CancellationToken);
    }
}
