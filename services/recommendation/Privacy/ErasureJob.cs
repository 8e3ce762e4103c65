using Ecom.Recommendation.Lists;
using Ecom.Storage.Jobs;

namespace Ecom.Recommendation.Privacy;

/// <summary>
/// Sweeps Redis for erased visitors some time after their erasure. Every writer checks for an erasure after it writes a
/// visitor's values, but it can fail or crash before that check.
/// </summary>
internal sealed class ErasureJob(RedisErasureStore erasure, Leases leases, ILogger<ErasureJob> logger)
    : LeasedJob("erasure", TimeSpan.FromMinutes(30), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) => erasure.SweepAsync(cancellation);
}
