using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Audiences;

/// <summary>Counts the members of every audience once an hour.</summary>
internal sealed class AudienceSizeJob(AudienceSizeStore sizes, Leases leases, ILogger<AudienceSizeJob> logger)
    : LeasedJob("audience-sizes", TimeSpan.FromHours(1), leases, logger)
{
    protected override Task RunAsync(CancellationToken cancellation) => sizes.RecordAsync(cancellation);
}
