using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.Calendar;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Events;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Replenishment;
using Ecom.Profiling.Segments;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Rebuilds changed profiles in batches. A failed batch stays marked and is retried. All profiles are rebuilt when the
/// segmentation changes, when a shop day has passed, and when Redis has lost its data. Changes from an import are
/// applied in one pass once the import has finished. The job also updates audiences and the predictions for all
/// customers.
/// </summary>
internal sealed class ProfileJob(
    ChangedCustomerStore customers,
    ProfileStore profiles,
    ProfileCache cache,
    ProfileRepairStore repair,
    SegmentStore store,
    CurrentSegments segments,
    AudienceClockStore audiences,
    CampaignMemberStore campaigns,
    CalendarStore calendar,
    ReplenishmentStore replenishments,
    InterestStore interests,
    ScoringPass scoring,
    EventBacklog backlog,
    IOptions<ProfilingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ProfileJob> logger)
    : LeasedJob("profiles", TimeSpan.FromMilliseconds(500), leases, logger)
{
    private const int BatchSize = 500;

    // The maximum time to wait for an import that never pauses.
    private static readonly TimeSpan _maxImportWait = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan _priceLevelInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _pruneInterval = TimeSpan.FromDays(1);

    private readonly VisitThrottle _visits = new(options.Value.VisitInterval, clock);

    private ServedSegments? _assigning;
    private DateTimeOffset _agedAt;
    private DateTimeOffset _levelledAt;
    private DateTimeOffset _prunedAt;

    public override IReadOnlyList<string> Tables =>
        ["changed_customers", "audiences", "campaigns", "segment_models", "promoted_models"];

    // Customers also enter and leave audiences as time passes.
    protected override TimeSpan MaxInterval => TimeSpan.FromSeconds(10);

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
        // If the newest artefact cannot be read, the previous one stays in use and profiles are still updated.
        var served = segments.Served;
        if (served is not null && !ReferenceEquals(served, _assigning))
        {
            // This includes customers assigned by the previous model between the promotion and its arrival here.
            await store.MarkOutdatedAsync(served.Version, cancellation);
            _assigning = served;
        }

        await repair.CheckAsync(cancellation);
        var isImportDone = await IsImportDoneAsync(cancellation);
        if (isImportDone != false)
        {
            await AgeAsync(cancellation);
        }

        await MaintainInterestsAsync(isImportDone == true, cancellation);
        var added = await audiences.ReadNewAsync(cancellation);
        await RefreshAsync(served, isImportDone == true, cancellation);
        await repair.EndAsync(cancellation);
        await calendar.AdvanceAsync(cancellation);
        if (added is not null)
        {
            await audiences.FillAsync(added, cancellation);
        }

        return added is not null;
    }

    // On a busy server, the gap between two batches can be longer than the pause that ends an import.
    private async Task<bool?> IsImportDoneAsync(CancellationToken cancellation)
    {
        var hasPaused = await customers.IsImportDoneAsync(options.Value.ImportPause, _maxImportWait, cancellation);
        return hasPaused == true && await backlog.IsBusyAsync(cancellation)
            ? await customers.IsImportDoneAsync(pause: _maxImportWait, _maxImportWait, cancellation)
            : hasPaused;
    }

    // A pass over all customers takes minutes in a large shop, so live changes are processed between its batches.
    private async Task RefreshAsync(ServedSegments? served, bool imports, CancellationToken cancellation)
    {
        IReadOnlyList<string> done;
        var after = string.Empty;
        do
        {
            var visits = _visits.TryBegin();

            // This marks customers whose inactivity has reached a threshold, so that nobody enters an audience late.
            await audiences.AdvanceAsync(clock.GetUtcNow(), cancellation);
            if (!await customers.IsAnyMarkedAsync(cancellation))
            {
                return;
            }

            // Changes that arrive after this pass wait for the next one. Otherwise most profiles would be built twice.
            if (await RefreshLiveAsync(served, visits, cancellation))
            {
                after = string.Empty;
            }

            if (visits)
            {
                _visits.End();
            }

            done = await RefreshAsync(
                after, imports ? DueMarks.AllButVisits : DueMarks.AllButVisitsAndImports, served, cancellation);
            await repair.AdvanceAsync(done.Count, cancellation);
            if (done.Count == BatchSize)
            {
                // A Redis restart may bring back erased customers and lose what this pass has written.
                after = await repair.CheckAsync(cancellation) ? string.Empty : done[^1];
            }
        }
        while (done.Count == BatchSize);
    }

    /// <summary>
    /// Refreshes live changes in one pass ordered by id, so that a customer who keeps changing cannot make it endless.
    /// </summary>
    /// <returns>Whether Redis restarted or lost data in the meantime.</returns>
    private async Task<bool> RefreshLiveAsync(ServedSegments? served, bool visits, CancellationToken cancellation)
    {
        IReadOnlyList<string> done;
        var isLost = false;
        var after = string.Empty;
        do
        {
            done = await RefreshAsync(
                after, visits ? DueMarks.NewsAndVisits : DueMarks.News, served, cancellation);
            if (done.Count == BatchSize)
            {
                after = done[^1];
                isLost |= await repair.CheckAsync(cancellation);
            }
        }
        while (done.Count == BatchSize);

        return isLost;
    }

    private async Task<IReadOnlyList<string>> RefreshAsync(
        string after, DueMarks due, ServedSegments? served, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var done = await profiles.RefreshAsync(
            after,
            due,
            BatchSize,
            profile => SegmentChange.Assign(profile, served, now),
            cache.WriteAsync,
            changes => SegmentChange.ToMessages(changes, now),
            cancellation);
        Telemetry.Profiles.Add(done.Count);
        return done;
    }

    private async Task MaintainInterestsAsync(bool isImported, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (isImported || now - _levelledAt >= _priceLevelInterval)
        {
            await interests.UpdatePriceLevelsAsync(cancellation);
            _levelledAt = now;
        }

        if (now - _prunedAt >= _pruneInterval)
        {
            await interests.PruneAsync(cancellation);
            _prunedAt = now;
        }
    }

    private async Task AgeAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (now - _agedAt >= options.Value.AgingInterval)
        {
            await customers.MarkAgedAsync(cancellation);
            _agedAt = now;
        }
    }
}
