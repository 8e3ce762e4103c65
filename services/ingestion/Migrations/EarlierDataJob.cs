using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Migrations;

/// <summary>Corrects the guests and the orders of robots that earlier releases stored.</summary>
internal sealed class EarlierDataJob(
    EarlierGuestStore guests,
    RobotOrderStore robots,
    Leases leases,
    ILogger<EarlierDataJob> logger)
    : LeasedJob("earlier-data", TimeSpan.FromHours(24), leases, logger)
{
    protected override async Task RunAsync(CancellationToken cancellation)
    {
        await guests.AssignAsync(cancellation);
        await robots.CorrectAsync(cancellation);
    }
}
