using Ecom.Messaging.Pages;
using Ecom.Profiling.Algorithms.Clusters;
using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Clusters;

/// <summary>Trains the clusters every week, and when the orders or the catalogue have changed by a fifth.</summary>
internal sealed class ClusterJob(
    ClusterStore store, ArrivingHistoryStore history, TimeProvider clock, Leases leases, ILogger<ClusterJob> logger)
    : LeasedJob("clusters", TimeSpan.FromSeconds(5), leases, logger)
{
    private static readonly TimeSpan _maxAge = TimeSpan.FromDays(7);

    // The totals read all profiles, so a shop with a million customers is checked only every three hours.
    private static readonly TimeSpan _pausePerCustomer = TimeSpan.FromMilliseconds(10);

    public override IReadOnlyList<string> Tables => ["changed_customers", "products", "arriving_history"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await history.ReadStateAsync(cancellation) == ImportState.Arriving
            || await store.FindTotalsAsync(cancellation) is not { } shop)
        {
            return;
        }

        var (last, now) = (await store.FindTrainingAsync(cancellation), clock.GetUtcNow());
        var isDue = last is null
            ? shop.Buyers >= ClusterTrainer.MinBuyers
            : now - last.At >= _maxAge
                || Differ(last.Orders, shop.Orders) || Differ(last.Categorised, shop.Categorised);
        if (isDue)
        {
            var buyers = await store.ReadSampleAsync(cancellation);
            var model = ClusterTrainer.Train(buyers, last?.Model ?? new ClusterModel(), cancellation: cancellation);
            await store.SaveAsync(new ClusterTraining(now, shop.Orders, shop.Categorised, model), cancellation);
        }

        Pause(shop.Customers * _pausePerCustomer);
    }

    private static bool Differ(long before, long now) => 5 * Math.Abs(now - before) > before;
}
