using Ecom.Messaging.Pages;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Segments;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling.Refresh;

/// <summary>
/// Rebuilds the marked profiles in batches. A failed batch stays marked and is retried. All profiles are rebuilt when
/// the segmentation changes and when Redis has lost its data.
/// </summary>
internal sealed class RefreshPass(
    ChangedCustomerStore customers,
    ProfileStore profiles,
    ProfileCache cache,
    ProfileRepairStore repair,
    SegmentStore assignments,
    CurrentSegments segments,
    AudienceClockStore audiences,
    IOptions<ProfilingOptions> options,
    TimeProvider clock)
{
    private const int BatchSize = 500;

    private readonly VisitThrottle _visits = new(options.Value.VisitInterval, clock);

    private ServedSegments? _assigning;

    /// <summary>Rebuilds what is due. Imported changes are due once their import has ended.</summary>
    public async Task RunAsync(ImportState import, CancellationToken cancellation)
    {
        // If the newest artefact cannot be read, the previous one stays in use and profiles are still updated.
        var served = segments.Served;
        if (served is not null && !ReferenceEquals(served, _assigning))
        {
            // This includes customers assigned by the previous model between the promotion and its arrival here.
            await assignments.MarkOutdatedAsync(served.Version, cancellation);
            _assigning = served;
        }

        await repair.CheckAsync(cancellation);
        var due = import == ImportState.Ended ? DueMarks.AllButVisits : DueMarks.AllButVisitsAndImports;
        await RefreshMarkedAsync(due, served, cancellation);
        await repair.EndAsync(cancellation);
    }

    // A pass over all customers takes minutes in a large shop, so live changes are processed between its batches.
    private async Task RefreshMarkedAsync(DueMarks due, ServedSegments? served, CancellationToken cancellation)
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

            done = await RefreshBatchAsync(after, due, served, cancellation);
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
            done = await RefreshBatchAsync(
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

    private async Task<IReadOnlyList<string>> RefreshBatchAsync(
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
}
