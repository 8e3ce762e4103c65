using Ecom.Contracts.Customers;
using Ecom.Messaging.Erasures;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Rollouts;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Privacy;

/// <summary>Erases a customer's history, purchases and lists. The operation is idempotent.</summary>
internal sealed class ErasureStore(
    VisitorStore visitors,
    OutcomeStore outcomes,
    ExposureStore exposures,
    RolloutVisitorStore rolloutVisitors,
    SampleStore samples,
    SharedBrowserErasureStore sharedBrowsers,
    ListUpdater updater,
    RedisErasureStore redis) : IErasureStore
{
    public string ToStoredId(string customerId) => Visitor.Customer(customerId);

    public string ToStoredBrowser(string anonymousId) => Visitor.Anonymous(anonymousId);

    public async Task EraseAsync(CustomerErased message, CancellationToken cancellation)
    {
        // First, because every browser that is still linked to the customer is erased completely.
        var changed = await sharedBrowsers.EraseAsync(message, cancellation);
        var erased = await visitors.EraseAsync(message.CustomerId, message.AnonymousIds, cancellation);
        await outcomes.EraseAsync(erased, cancellation);
        await exposures.EraseAsync(erased, cancellation);
        await rolloutVisitors.EraseAsync(erased, cancellation);
        await samples.EraseAsync(erased, cancellation);
        await redis.EraseAsync([.. erased, .. changed], cancellation);
        await updater.ApplyAsync(changed, cancellation);
    }
}
