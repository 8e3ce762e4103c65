using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.RawLog;

/// <summary>Creates the raw log's partitions for the next days, so that each exists before midnight.</summary>
internal sealed class PartitionJob(
    EventPartitionStore partitions,
    IOptions<IngestionOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<PartitionJob> logger)
    : LeasedJob("partitions", TimeSpan.FromHours(1), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
        for (var ahead = 0; ahead <= options.Value.PartitionDaysAhead; ahead++)
        {
            await partitions.EnsureAsync(today.AddDays(ahead), cancellation);
        }
    }
}
