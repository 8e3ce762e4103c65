using Ecom.Messaging.Pages;
using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Replenishment;

/// <summary>Keeps the typical intervals between purchases up to date.</summary>
internal sealed class RepurchaseJob(
    ReplenishmentStore store, ArrivingHistoryStore history, Leases leases, ILogger<RepurchaseJob> logger)
    : LeasedJob("repurchase-intervals", TimeSpan.FromSeconds(2), leases, logger)
{
    // A small shop is read every few seconds, and one with a million customers every three hours.
    private static readonly TimeSpan _pausePerCustomer = TimeSpan.FromMilliseconds(10);

    private (long Rows, long, long, long) _totals;

    public override IReadOnlyList<string> Tables => ["changed_customers", "products", "arriving_history"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await history.ReadStateAsync(cancellation) == ImportState.Arriving
            || await store.FindTotalsAsync(cancellation) is not { } totals)
        {
            return;
        }

        if (totals != _totals)
        {
            await store.EstimateAsync(cancellation);
        }

        _totals = totals;
        Pause(_totals.Rows * _pausePerCustomer);
    }
}
