using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Jobs;

/// <summary>Keeps the proposals to order in line with stock and forecasts.</summary>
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
    /// Revises them after a change, and once in each minute for what time alone brings: a day that turns, an order that
    /// is late, a sale that begins or ends, a dismissal that runs out.
    /// </summary>
    public async Task LookAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var minute = now.UtcTicks / TimeSpan.TicksPerMinute;
        if (minute == _revisedInMinute && !await proposals.HasChangesAsync(cancellation))
        {
            return;
        }

        var made = await proposals.ReviseAsync(now, cancellation);
        _revisedInMinute = minute;
        if (made > 0)
        {
            Telemetry.Proposals.Add(made);
            LogProposed(made);
        }
    }

    protected override Task RunAsync(CancellationToken cancellation) => LookAsync(cancellation);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Count} reorder proposals made or revised")]
    private partial void LogProposed(int count);
}
