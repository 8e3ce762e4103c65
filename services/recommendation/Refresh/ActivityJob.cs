using Ecom.Recommendation.Visitors;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Refresh;

/// <summary>Deletes old searches and refunds.</summary>
internal sealed class ActivityJob(
    ActivityStore store,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ActivityJob> logger)
    : LeasedJob("activity", TimeSpan.FromMinutes(1), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) =>
        store.PruneAsync(clock.GetUtcNow() - options.Value.SessionLifetime, cancellation);
}
