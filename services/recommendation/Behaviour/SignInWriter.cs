using Ecom.Contracts.Customers;
using Ecom.Messaging;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Behaviour;

/// <summary>
/// Records objections to profiling and merges the history of a browser or of another customer into the customer.
/// </summary>
internal sealed class SignInWriter(
    BrowserLinkStore links,
    MergeStore merges,
    ObjectionStore objections,
    ListUpdater updater,
    ImportedVisitorStore imported)
{
    public async Task RecordAsync(InboxEntry entry, CustomerIdentified identified, CancellationToken cancellation)
    {
        await objections.RecordAsync(identified, cancellation);
        HashSet<string> changed = [Visitor.Customer(identified.CustomerId)];

        // A guest who typed the customer's address must not get recommendations from their history.
        if (identified is { AnonymousId: { } anonymousId, IsGuest: false })
        {
            changed.UnionWith(
                await links.AddAsync(entry, identified.CustomerId, anonymousId, identified.IdentifiedAt, cancellation));
            changed.Add(Visitor.Anonymous(anonymousId));
        }
        else if (identified.MergedId is { } source)
        {
            await merges.MergeAsync(source, identified.CustomerId, cancellation);
        }
        else if (!identified.Consents.Any(ObjectionStore.IsAboutProfiling))
        {
            return;
        }

        // Also runs for a redelivered message, because the first attempt may have been interrupted here.
        await (identified.Backfill
            ? imported.AddAsync(changed, cancellation)
            : updater.ApplyAsync(changed, cancellation));
    }
}
