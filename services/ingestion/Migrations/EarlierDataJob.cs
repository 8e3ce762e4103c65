using Ecom.Ingestion.Events;
using Ecom.Ingestion.Retention;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Migrations;

/// <summary>Updates what earlier releases stored. It repeats, because they keep writing during an upgrade.</summary>
internal sealed class EarlierDataJob(
    EventKeyStore keys,
    EarlierGuestStore guests,
    RobotOrderStore robots,
    Leases leases,
    ILogger<EarlierDataJob> logger)
    : LeasedJob("earlier-data", TimeSpan.FromHours(24), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var table in RetentionStore.MessageKeys)
        {
            await keys.HashStoredAsync(table, cancellation);
        }

        await guests.AssignAsync(cancellation);
        await robots.CorrectAsync(cancellation);
    }
}
