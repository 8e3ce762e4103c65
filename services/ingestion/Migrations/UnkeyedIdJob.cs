using Ecom.Ingestion.Customers;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Migrations;

/// <summary>Converts the ids that a migration has listed. It needs the privacy key, which a migration lacks.</summary>
internal sealed class UnkeyedIdJob(MergeStore merges, Leases leases, ILogger<UnkeyedIdJob> logger)
    : LeasedJob("convert-ids", TimeSpan.FromHours(1), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await merges.ConvertNextAsync(cancellation))
        {
            cancellation.ThrowIfCancellationRequested();
        }
    }
}
