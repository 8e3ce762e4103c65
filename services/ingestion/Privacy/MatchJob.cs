using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Privacy;

/// <summary>Merges the ids that turn out to belong to one person.</summary>
internal sealed class MatchJob(PendingMatchStore pending, Leases leases, ILogger<MatchJob> logger)
    : LeasedJob("match-customers", TimeSpan.FromSeconds(1), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["pending_matches"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await pending.MatchNextAsync(cancellation))
        {
            cancellation.ThrowIfCancellationRequested();
        }
    }
}
