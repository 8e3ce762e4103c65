using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Reorders;

/// <summary>Keeps reorder proposals and stock health up to date with stock and forecasts.</summary>
internal sealed class ReorderJob(
    ReorderStore reorders,
    IOptions<ForecastingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ReorderJob> logger)
    : LeasedJob("reorder", options.Value.ReorderInterval, leases, logger)
{
    private bool _hasRun;

    public override IReadOnlyList<string> Tables => ["stale_projections"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        // A restart can bring other settings or another release.
        if (!_hasRun)
        {
            await reorders.MarkAllStaleAsync(cancellation);
            _hasRun = true;
        }

        await reorders.ReviseAsync(clock.GetUtcNow(), cancellation);
    }
}
