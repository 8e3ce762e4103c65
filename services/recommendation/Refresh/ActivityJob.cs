using System.Diagnostics;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Refresh;

/// <summary>
/// Deletes old searches and refunds. Once after an upgrade, it adds the <see cref="VisitorActivity"/> to all stored
/// states, so that a customer's first request already has it.
/// </summary>
internal sealed class ActivityJob(
    ActivityStore store,
    VisitorStore visitors,
    ListUpdater updater,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ActivityJob> logger)
    : LeasedJob("activity", TimeSpan.FromMinutes(1), leases, logger)
{
    private const int BatchSize = 200;

    public async Task UpgradeStatesAsync(CancellationToken cancellation)
    {
        while (await store.ReadCursorAsync(cancellation) is { } cursor)
        {
            var started = Stopwatch.GetTimestamp();
            var read = await visitors.ReadAfterAsync(cursor, SeenSince, BatchSize, cancellation);
            await updater.WriteStatesAsync(read, cancellation);
            await store.SaveCursorAsync(read.Visitors is [.., var last] ? last.Visitor : null, cancellation);

            // Leaves time for requests.
            await Task.Delay(Stopwatch.GetElapsedTime(started), cancellation);
        }
    }

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await store.PruneAsync(SeenSince, cancellation);
        await UpgradeStatesAsync(cancellation);
    }

    private DateTimeOffset SeenSince => clock.GetUtcNow() - options.Value.SessionLifetime;
}
