using Ecom.Profiling.Predictions;
using Ecom.Profiling.Segments;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Jobs;

/// <summary>
/// Makes changed profiles again, batch by batch; a batch that fails stays marked and is done again. All are made when
/// another segmentation serves, when a day of the shop went by, and when Redis lost its files. What an import
/// changes is made in one pass when the import is through. Audiences follow, and so do predictions of all customers.
/// </summary>
internal sealed class ProfileJob(
    ChangedCustomers customers,
    ProfileStore profiles,
    ProfileCache cache,
    ProfileRepair repair,
    SegmentStore store,
    CurrentSegments segments,
    AudienceClock audiences,
    InterestStore interests,
    ScoringPass scoring,
    IOptions<ProfilingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ProfileJob> logger)
    : LeasedJob("profiles", TimeSpan.FromMilliseconds(500), leases, logger)
{
    private const int BatchSize = 500;

    // An import that never pauses is not waited for longer.
    private static readonly TimeSpan _longestImport = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan _betweenLevels = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _betweenPrunings = TimeSpan.FromDays(1);

    private readonly VisitPace _visits = new(options.Value.VisitInterval, clock);

    private ServedSegments? _assigning;
    private DateTimeOffset _agedAt;
    private DateTimeOffset _levelledAt;
    private DateTimeOffset _prunedAt;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        bool isMore;
        do
        {
            // Events wait for one new audience or for a part of the other work, not for all of it.
            isMore = await FollowAsync(cancellation)
                || await audiences.EmptyRetiredAsync(cancellation)
                || await scoring.GoOnAsync(cancellation);
        }
        while (isMore);
    }

    /// <returns>Whether it filled an audience: more may wait.</returns>
    private async Task<bool> FollowAsync(CancellationToken cancellation)
    {
        // While the newest artefact cannot be read, the last one serves and profiles still follow events.
        var served = segments.Served;
        if (served is not null && !ReferenceEquals(served, _assigning))
        {
            // Also those that were assigned by the one before between the promotion and its arrival here.
            await store.MarkOthersAsync(served.Version, cancellation);
            _assigning = served;
        }

        await repair.FollowAsync(cancellation);
        var isImportThrough = await customers.IsImportThroughAsync(
            options.Value.ImportPause, _longestImport, cancellation);
        if (isImportThrough != false)
        {
            await AgeAsync(cancellation);
        }

        await KeepInterestsAsync(isImportThrough == true, cancellation);
        var added = await audiences.ReadNewAsync(cancellation);
        await RefreshAsync(served, isImportThrough == true, cancellation);
        await repair.EndAsync(cancellation);
        if (added is not null)
        {
            await audiences.FillAsync(added, cancellation);
        }

        return added is not null;
    }

    // What concerns all customers takes minutes in a large shop: what some of them do meanwhile goes between.
    private async Task RefreshAsync(ServedSegments? served, bool imports, CancellationToken cancellation)
    {
        IReadOnlyList<string> done;
        var after = string.Empty;
        do
        {
            var visits = _visits.TryBegin();

            // Whoever did nothing for long enough is marked here, so that nobody enters an audience late.
            await audiences.TurnAsync(clock.GetUtcNow(), cancellation);
            if (!await customers.IsAnyMarkedAsync(cancellation))
            {
                return;
            }

            // What came since the news were taken waits for the next ones: else most profiles would be made twice.
            if (await RefreshNewsAsync(served, visits, cancellation))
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
                // A restart of Redis may bring erased customers back, and lose what this pass has written.
                after = await repair.FollowAsync(cancellation) ? string.Empty : done[^1];
            }
        }
        while (done.Count == BatchSize);
    }

    /// <summary>One pass in the order of ids, so that a customer who keeps changing cannot make it endless.</summary>
    /// <returns>Whether Redis restarted or lost data meanwhile.</returns>
    private async Task<bool> RefreshNewsAsync(ServedSegments? served, bool visits, CancellationToken cancellation)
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
                isLost |= await repair.FollowAsync(cancellation);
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
            changes => SegmentChange.Announce(changes, now),
            cancellation);
        Telemetry.Profiles.Add(done.Count);
        return done;
    }

    private async Task KeepInterestsAsync(bool isImported, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (isImported || now - _levelledAt >= _betweenLevels)
        {
            await interests.LevelPricesAsync(cancellation);
            _levelledAt = now;
        }

        if (now - _prunedAt >= _betweenPrunings)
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
