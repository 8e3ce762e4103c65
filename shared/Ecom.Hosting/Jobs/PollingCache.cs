using Ecom.Hosting.Health;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Ecom.Hosting.Jobs;

/// <summary>
/// Holds state in each replica's memory and refreshes it from storage at an interval. The last good state is served
/// while storage is unavailable.
/// </summary>
/// <param name="what">Describes the cached state in log messages, for example "the catalogue".</param>
/// <param name="interval">The time between refreshes. The first refresh runs immediately.</param>
/// <param name="logger">The logger for failed refreshes.</param>
public abstract partial class PollingCache(string what, TimeSpan interval, ILogger logger)
    : BackgroundService, IMonitoredJob
{
    private static readonly TimeSpan _firstReadTimeout = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource _firstAttempt = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Outage _outage = new();
    private readonly SharedTicks _ticks = new(interval);

    /// <summary>
    /// A sentence that names the stale state without the cause, or null if the last refresh succeeded.
    /// </summary>
    public virtual string? Failure => _outage.IsOngoing ? $"Cannot read {what}." : null;

    /// <summary>The number of completed refreshes, including failed ones.</summary>
    internal long Cycles { get; private set; }

    /// <summary>The number of refreshes that have begun.</summary>
    internal long BegunCycles { get; private set; }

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

    /// <summary>Triggers a refresh now, or right after the current one ends.</summary>
    internal void Wake() => _ticks.Wake();

    /// <summary>Postpones the next refresh, so that costly work takes only a small share of the time.</summary>
    protected void Pause(TimeSpan length) => _ticks.Pause(length);

    /// <summary>
    /// Loads and applies changes. An exception is logged once, and the method is called again at the next interval.
    /// </summary>
    protected abstract Task RefreshAsync(CancellationToken cancellation);

    /// <inheritdoc />
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        do
        {
            BegunCycles++;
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

            Cycles++;
            _firstAttempt.TrySetResult();
        }
        while (await _ticks.WaitAsync(stoppingToken));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot read {What}, keeping the last known state: {Reason}")]
    private partial void LogStale(string what, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Still reading {What}: the service starts without waiting")]
    private partial void LogLate(string what);

    [LoggerMessage(Level = LogLevel.Information, Message = "Can read {What} again")]
    private partial void LogFresh(string what);
}
