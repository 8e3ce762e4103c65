using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.Console.Traces;

/// <summary>
/// Deletes telemetry beyond its retention period or size limit, every minute. It is safe to run on several replicas.
/// </summary>
internal sealed partial class Pruning(
    SpanStore store, IOptions<ConsoleOptions> options, TimeProvider clock, ILogger<Pruning> logger) : BackgroundService
{
    private static readonly TimeSpan _interval = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns the first UTC day that is retained. With 3 days of retention, that is three days before today.
    /// </summary>
    public static DateOnly OldestRetained(TimeProvider clock, ConsoleOptions options) =>
        DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime).AddDays(-options.RetentionDays);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var untraced = SuppressInstrumentationScope.Begin();
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                var days = await store.PruneAsync(OldestRetained(clock, options.Value), stoppingToken);
                LogPruned(days);
                var megabytes = options.Value.MaxTraceMegabytes;
                if (await store.TrimAsync(megabytes * 1_024L * 1_024, stoppingToken) is > 0 and var emptied)
                {
                    LogTrimmed(megabytes, emptied);
                }
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                LogFailed(error);
            }

            await Task.Delay(_interval, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Days} days of spans dropped")]
    private partial void LogPruned(int days);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Traces exceeded Console:MaxTraceMegabytes ({Megabytes}), so {Days} days were deleted early")]
    private partial void LogTrimmed(int megabytes, int days);

    [LoggerMessage(Level = LogLevel.Error, Message = "Old telemetry could not be dropped; trying again later")]
    private partial void LogFailed(Exception error);
}
