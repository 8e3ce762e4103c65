using Ecom.Contracts.Customers;
using Ecom.Messaging;
using Ecom.Profiling.Behaviour;
using Ecom.Shops.Privacy;
using MassTransit;

namespace Ecom.Profiling.Merges;

/// <summary>Stores a customer's traits and consents, links a browser, or merges two customers.</summary>
[Batched]
internal sealed class CustomerIdentifiedConsumer(
    CustomerHistoryWriter history, MergeStore merges, MergedProfileStore profiles) : IConsumer<CustomerIdentified>
{
    public async Task Consume(ConsumeContext<CustomerIdentified> context)
    {
        // A keyed id must not exist beside its digest, or a mail tool's contact would be taken from the member.
        var message = context.Message;
        if (message.MergedId is { } digest && BuyerIds.IsDigest(digest))
        {
            await merges.MergeAsync(digest, message.CustomerId, context.CancellationToken);
        }

        // The consents come first, so that the combined history is never seen with a grant that was withdrawn.
        await history.RecordAsync(InboxEntry.From(context), message, context.CancellationToken);
        if (message.MergedId is { } source)
        {
            await merges.MergeAsync(source, message.CustomerId, context.CancellationToken);
            await profiles.ReplaceAsync(source, message.Backfill, context.CancellationToken);
        }
    }
}
