using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Measures each campaign every hour and when its window ends, and then daily until it is final.</summary>
internal sealed class CampaignJob(CampaignResultStore results, Leases leases, ILogger<CampaignJob> logger)
    : LeasedJob("campaigns", TimeSpan.FromSeconds(2), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["campaigns"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var id in await results.ListDueAsync(cancellation))
        {
            await results.MeasureAsync(id, cancellation);
        }
    }
}
