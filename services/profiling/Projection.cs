using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Merges;
using Ecom.Shops.Privacy;

namespace Ecom.Profiling;

/// <summary>Stores the catalogue and the customers' histories, from which profiles are built.</summary>
internal sealed class Projection(
    CustomerHistoryWriter history, ProductStore products, MergeStore merges, MergedProfileStore profiles)
    : IProjection<ProductChanged>, IProjection<InteractionsRecorded>, IProjection<CustomEventsRecorded>,
        IProjection<OrderPlaced>, IProjection<OrderChanged>, IProjection<OrderCancelled>, IProjection<OrderRefunded>,
        IProjection<CustomerIdentified>
{
    public Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation) => message switch
    {
        ProductChanged { IsStockOnly: true } or OrderPlaced { Source.IsBot: true } => Task.CompletedTask,
        ProductChanged product => products.SaveAsync(product, cancellation),
        InteractionsRecorded seen => RecordAsync(entry, seen, cancellation),
        CustomerIdentified { MergedId: { } source } merge => MergeAsync(entry, source, merge, cancellation),
        _ => history.RecordAsync(entry, message, cancellation),
    };

    private async Task RecordAsync(InboxEntry entry, InteractionsRecorded seen, CancellationToken cancellation)
    {
        var traces = seen.Interactions.Where(item => !item.Source.IsBot).Select(item => item.TraceParent);
        using var spans = EventSpans.Start(Telemetry.Source, "process interactions-recorded", traces);
        await history.RecordAsync(entry, seen, cancellation);
    }

    private async Task MergeAsync(
        InboxEntry entry, string source, CustomerIdentified merge, CancellationToken cancellation)
    {
        // A keyed id must not exist beside its digest, or a mail tool's contact would be taken from the member.
        if (BuyerIds.IsDigest(source))
        {
            await merges.MergeAsync(source, merge.CustomerId, cancellation);
        }

        // The consents come first, so that the combined history is never seen with a grant that was withdrawn.
        await history.RecordAsync(entry, merge, cancellation);
        await merges.MergeAsync(source, merge.CustomerId, cancellation);
        await profiles.ReplaceAsync(source, merge.Backfill, cancellation);
    }
}
