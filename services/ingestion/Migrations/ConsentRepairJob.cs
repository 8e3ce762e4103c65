using Ecom.Ingestion.Customers;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Migrations;

/// <summary>Publishes the consents that a migration marked as unpublished.</summary>
internal sealed class ConsentRepairJob(
    ConsentStore consents, TimeProvider clock, Leases leases, ILogger<ConsentRepairJob> logger)
    : LeasedJob("consent-repair", TimeSpan.FromMinutes(1), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await consents.HasUnpublishedAsync(cancellation))
        {
            await consents.PublishBatchAsync(clock.GetUtcNow(), cancellation);
        }
    }
}
