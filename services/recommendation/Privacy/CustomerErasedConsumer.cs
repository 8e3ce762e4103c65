using Ecom.Contracts.Customers;
using Ecom.Messaging;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Rollouts;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Privacy;

/// <summary>Erases a customer's history, purchases and lists. The operation is idempotent.</summary>
internal sealed class CustomerErasedConsumer(
    VisitorStore visitors,
    OutcomeStore outcomes,
    ExposureStore exposures,
    RolloutVisitorStore rolloutVisitors,
    SampleStore samples,
    SharedBrowserErasureStore sharedBrowsers,
    ListUpdater updater,
    RedisErasureStore redis)
    : IConsumer<CustomerErased>
{
    public async Task Consume(ConsumeContext<CustomerErased> context)
    {
        // First, because every browser that is still linked to the customer is erased completely.
        var changed = await sharedBrowsers.EraseAsync(context.Message, context.CancellationToken);
        var customer = context.Message.CustomerId;
        var erased = await visitors.EraseAsync(
            InboxEntry.From(context), customer, context.Message.AnonymousIds, context.CancellationToken);
        await outcomes.EraseAsync(erased, context.CancellationToken);
        await exposures.EraseAsync(erased, context.CancellationToken);
        await rolloutVisitors.EraseAsync(erased, context.CancellationToken);
        await samples.EraseAsync(erased, context.CancellationToken);
        await redis.EraseAsync([.. erased, .. changed], context.CancellationToken);
        await updater.ApplyAsync(changed, context.CancellationToken);
    }
}
