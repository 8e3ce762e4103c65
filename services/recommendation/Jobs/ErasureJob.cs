using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults.Jobs;

namespace Ecom.Recommendation.Jobs;

/// <summary>
/// Searches Redis for erased visitors, some time after their erasure. Whoever writes a visitor's values checks for an
/// erasure afterwards, but may fail or die before that.
/// </summary>
internal sealed class ErasureJob(RedisErasure erasure, Leases leases, ILogger<ErasureJob> logger)
    : LeasedJob("erasure", TimeSpan.FromMinutes(30), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) => erasure.SweepAsync(cancellation);
}
