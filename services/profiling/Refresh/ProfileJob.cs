using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.Calendar;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Profiling.Replenishment;
using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Keeps profiles, audiences and predictions up to date. Changed profiles come first, and the other work is done in
/// short steps between them.
/// </summary>
internal sealed class ProfileJob(
    ProfileUpkeep upkeep,
    RefreshPass refresh,
    ScoringPass scoring,
    AudienceClockStore audiences,
    CampaignMemberStore campaigns,
    CalendarStore calendar,
    ReplenishmentStore replenishments,
    Leases leases,
    ILogger<ProfileJob> logger)
    : LeasedJob("profiles", TimeSpan.FromMilliseconds(500), leases, logger)
{
    public override IReadOnlyList<string> Tables =>
        ["changed_customers", "audiences", "campaigns", "segment_models", "promoted_models", "arriving_history"];

    // Customers also enter and leave audiences as time passes.
    protected override TimeSpan MaxInterval => TimeSpan.FromSeconds(10);

    protected override TimeSpan IdleInterval => TimeSpan.FromSeconds(50);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        bool hasMore;
        do
        {
            // Events wait for at most one new audience or one step of the other work.
            hasMore = await UpdateAsync(cancellation)
                || await campaigns.FillNextAsync(cancellation)
                || await audiences.EmptyRetiredAsync(cancellation)
                || await scoring.StepAsync(cancellation)
                || await replenishments.StepAsync(cancellation);
        }
        while (hasMore);
    }

    /// <returns>Whether it filled an audience, in which case more may be waiting.</returns>
    private async Task<bool> UpdateAsync(CancellationToken cancellation)
    {
        var import = await upkeep.RunAsync(cancellation);
        var added = await audiences.ReadNewAsync(cancellation);
        await refresh.RunAsync(import, cancellation);
        await calendar.AdvanceAsync(cancellation);
        if (added is not null)
        {
            await audiences.FillAsync(added, cancellation);
        }

        return added is not null;
    }
}
