using Ecom.Messaging.Pages;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Jobs;

namespace Ecom.Recommendation.Refresh;

/// <summary>
/// Builds the lists and states of visitors with imported history in one pass after the import has finished, so that
/// each visitor is processed once.
/// </summary>
internal sealed class ImportJob(
    ImportedVisitorStore imported,
    BrowserLinkStore links,
    ListUpdater updater,
    CoPurchaseJob together,
    ArrivingHistoryStore history,
    Leases leases,
    ILogger<ImportJob> logger)
    : LeasedJob("import", TimeSpan.FromSeconds(1), leases, logger)
{
    private const int BatchSize = 500;

    // The maximum wait for an import that does not end.
    private static readonly TimeSpan _maxWait = TimeSpan.FromMinutes(5);

    public override IReadOnlyList<string> Tables => ["product_days", "bought_orders", "identities", "arriving_history"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var isArriving = await history.ReadStateAsync(cancellation) == ImportState.Arriving;
        await imported.TakeAsync(isArriving ? _maxWait : TimeSpan.Zero);
        var hasImported = false;
        while (await imported.ReadTakenAsync(BatchSize) is { Count: > 0 } visitors)
        {
            var customers = await links.MergeAsync(
                visitors.Select(visitor => (visitor, DateTimeOffset.MinValue)), cancellation);
            await updater.BuildAsync([.. visitors.Union(customers)], cancellation);
            await imported.RemoveTakenAsync(visitors);
            hasImported = true;
        }

        if (hasImported)
        {
            together.Notify();
        }
    }
}
