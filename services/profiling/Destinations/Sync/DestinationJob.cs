using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;

namespace Ecom.Profiling.Destinations.Sync;

/// <summary>Syncs all destinations from one replica. They run in parallel, so a slow tool delays only itself.</summary>
internal sealed class DestinationJob(
    ScheduleStore schedule, SyncRound round, RestorePauseCheck pause, Leases leases, ILogger<DestinationJob> logger)
    : LeasedJob("destinations", TimeSpan.FromMilliseconds(500), leases, logger)
{
    private bool _hasNone;

    public override IReadOnlyList<string> Tables =>
        ["destinations", "destination_syncs", "destination_properties", "destination_erasures", "audience_members"];

    // A tool is also read at intervals, and failed steps are retried.
    protected override TimeSpan MaxInterval => TimeSpan.FromSeconds(10);

    protected override TimeSpan IdleInterval => _hasNone ? base.IdleInterval : TimeSpan.Zero;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        _hasNone = false;
        if (await pause.IsPausedAsync(cancellation))
        {
            return;
        }

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var running = new Dictionary<Guid, Task>();
        try
        {
            while (await schedule.ListActiveAsync(cancellation) is var active && active.Count + running.Count > 0)
            {
                foreach (var (id, work) in running.Where(pair => pair.Value.IsCompleted).ToArray())
                {
                    running.Remove(id);
                    await work;
                }

                foreach (var id in active.Where(id => !running.ContainsKey(id)))
                {
                    running.Add(id, SyncAsync(id, stop.Token));
                }

                await WaitAsync(cancellation);
                cancellation.ThrowIfCancellationRequested();
            }

            _hasNone = true;
        }
        finally
        {
            // Requests in flight must end before another replica takes over.
            await stop.CancelAsync();
            await Task.WhenAll(running.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task SyncAsync(Guid id, CancellationToken cancellation)
    {
        while (await round.RunAsync(id, cancellation))
        {
            cancellation.ThrowIfCancellationRequested();
            RunAgain();
        }
    }
}
