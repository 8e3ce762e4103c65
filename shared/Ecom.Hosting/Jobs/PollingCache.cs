using Ecom.Hosting.Health;
using Microsoft.Extensions.Logging;

namespace Ecom.Hosting.Jobs;

/// <summary>
/// Holds state in each replica's memory and refreshes it from storage. The last good state is served while storage
/// is unavailable.
/// </summary>
/// <param name="what">Describes the cached state in log messages, for example "the catalogue".</param>
/// <param name="interval">The least time between refreshes. The first refresh runs immediately.</param>
/// <param name="logger">The logger for failed refreshes.</param>
public abstract partial class PollingCache(string what, TimeSpan interval, ILogger logger)
    : Job(interval), IMonitoredJob
{
    private static readonly TimeSpan _firstReadTimeout = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource _firstAttempt = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Outage _outage = new();

    /// <summary>
    /// A sentence that names the stale state without the cause, or null if the last refresh succeeded.
    /// </summary>
    public virtual string? Failure => _outage.IsOngoing ? $"Cannot read {what}." : null;

    /// <summary>
    /// Delays the service's start until the first refresh, so that no response is based on empty state. If that refresh
    /// fails or takes more than ten seconds, the service starts anyway.
    /// </summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await base.StartAsync(cancellationToken);
        try
        {
            await _firstAttempt.Task.WaitAsync(_firstReadTimeout, cancellationToken);
        }
        catch (TimeoutException)
        {
            LogLate(what);
        }
    }

    /// <summary>
    /// Loads and applies changes. An exception is logged once, and the method is called again at the next interval.
    /// </summary>
    protected abstract Task RefreshAsync(CancellationToken cancellation);

    /// <inheritdoc />
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        do
        {
            try
            {
                await RefreshAsync(stoppingToken);
                if (_outage.TryEnd())
                {
                    LogFresh(what);
                }
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                // A timeout also surfaces as a cancellation and must not stop the service.
                if (_outage.ShouldLog(error))
                {
                    LogStale(what, error.Message);
                }
            }

            _firstAttempt.TrySetResult();
        }
        while (await WaitAsync(_outage.IsOngoing ? TimeSpan.MaxValue : null, stoppingToken));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot read {What}, keeping the last known state: {Reason}")]
    private partial void LogStale(string what, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Still reading {What}: the service starts without waiting")]
    private partial void LogLate(string what);

    [LoggerMessage(Level = LogLevel.Information, Message = "Can read {What} again")]
    private partial void LogFresh(string what);
}
