using Ecom.Contracts.Customers;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Recommendation.Consumers;

/// <summary>Erases a customer's history, purchases and lists. The operation is idempotent.</summary>
internal sealed class CustomerErasedConsumer(
    VisitorStore visitors,
    OutcomeStore outcomes,
    ExposureStore exposures,
    SampleStore samples,
    SharedBrowserErasure sharedBrowsers,
    Reactions reactions,
    RedisErasure redis)
    : IConsumer<CustomerErased>
{
    public async Task Consume(ConsumeContext<CustomerErased> context)
    {
        // First, because every browser that is still linked to the customer is erased completely.
        var changed = await sharedBrowsers.EraseAsync(context.Message, context.CancellationToken);
        var customer = context.Message.CustomerId;
        var gone = await visitors.EraseAsync(
            InboxEntry.Of(context), customer, context.Message.AnonymousIds, context.CancellationToken);
        await outcomes.EraseAsync(gone, context.CancellationToken);
        await exposures.EraseAsync(gone, context.CancellationToken);
        await samples.EraseAsync(gone, context.CancellationToken);
        await redis.EraseAsync([.. gone, .. changed], context.CancellationToken);
        await reactions.ApplyAsync(changed, context.CancellationToken);
    }
}
