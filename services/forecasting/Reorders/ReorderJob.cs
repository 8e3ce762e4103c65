using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Reorders;

/// <summary>Keeps reorder proposals up to date with stock and forecasts.</summary>
internal sealed partial class ReorderJob(
    ReorderStore proposals,
    IOptions<ForecastingOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<ReorderJob> logger)
    : LeasedJob("reorder", options.Value.ReorderInterval, leases, logger)
{
    private long? _revisedInMinute;

    /// <summary>
    /// Revises the proposals after a change, and once a minute for time-based changes: a new day, a late order, the
    /// start or end of availability, or an expired dismissal.
    /// </summary>
    public async Task PollAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var minute = now.UtcTicks / TimeSpan.TicksPerMinute;
        if (minute == _revisedInMinute && !await proposals.HasChangesAsync(cancellation))
        {
            return;
        }

        var revised = await proposals.ReviseAsync(now, cancellation);
        _revisedInMinute = minute;
        if (revised > 0)
        {
            Telemetry.Proposals.Add(revised);
            LogProposed(revised);
        }
    }

    protected override Task RunAsync(CancellationToken cancellation) => PollAsync(cancellation);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Count} reorder proposals made or revised")]
    private partial void LogProposed(int count);
}
