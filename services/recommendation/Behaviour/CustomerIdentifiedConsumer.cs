using Ecom.Contracts.Customers;
using Ecom.Messaging;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;
using MassTransit;

namespace Ecom.Recommendation.Behaviour;

/// <summary>
/// Records objections to profiling and merges the history of a browser or of another customer into the customer.
/// </summary>
[Batched]
internal sealed class CustomerIdentifiedConsumer(
    BrowserLinkStore links,
    MergeStore merges,
    ObjectionStore objections,
    ListUpdater updater,
    ImportedVisitorStore imported)
    : IConsumer<CustomerIdentified>
{
    public async Task Consume(ConsumeContext<CustomerIdentified> context)
    {
        var identified = context.Message;
        await objections.RecordAsync(identified, context.CancellationToken);
        HashSet<string> changed = [Visitor.Customer(identified.CustomerId)];

        // A guest who typed the customer's address must not get recommendations from their history.
        if (identified is { AnonymousId: { } anonymousId, IsGuest: false })
        {
            changed.UnionWith(await links.AddAsync(
                InboxEntry.From(context), identified.CustomerId, anonymousId, identified.IdentifiedAt,
                context.CancellationToken));
            changed.Add(Visitor.Anonymous(anonymousId));
        }
        else if (identified.MergedId is { } source)
        {
            await merges.MergeAsync(source, identified.CustomerId, context.CancellationToken);
        }
        else if (!identified.Consents.Any(ObjectionStore.IsAboutProfiling))
        {
            return;
        }

        // Also runs for a redelivered message, because the first attempt may have been interrupted here.
        await (identified.Backfill
            ? imported.AddAsync(changed, context.CancellationToken)
            : updater.ApplyAsync(changed, context.CancellationToken));
    }
}
