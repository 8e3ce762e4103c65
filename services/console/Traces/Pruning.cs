using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.Console.Traces;

/// <summary>
/// Deletes telemetry older than the retention period, at startup and every hour. It is safe to run on several replicas.
/// </summary>
internal sealed partial class Pruning(
    SpanStore store, IOptions<ConsoleOptions> options, TimeProvider clock, ILogger<Pruning> logger) : BackgroundService
{
    private static readonly TimeSpan _interval = TimeSpan.FromHours(1);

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

    [LoggerMessage(Level = LogLevel.Error, Message = "Old telemetry could not be dropped; trying again in an hour")]
    private partial void LogFailed(Exception error);
}
