using Ecom.ServiceDefaults.Health;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>
/// State that every replica holds in memory and reads from storage again and again: the last good one serves while
/// storage is down.
/// </summary>
/// <param name="what">What is followed, for the log: "the catalogue".</param>
/// <param name="interval">Time between reads; the first is at once.</param>
/// <param name="logger">Where a failed read is logged.</param>
public abstract partial class Follower(string what, TimeSpan interval, ILogger logger)
    : BackgroundService, IMonitoredJob
{
    private static readonly TimeSpan _longestFirstRead = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource _tried = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Outage _outage = new();

    /// <summary>A sentence that says what is stale, without the cause; null if the last read worked.</summary>
    public virtual string? Trouble => _outage.IsOngoing ? $"Cannot read {what}." : null;

    /// <summary>Completed reads, including those that failed.</summary>
    internal long Cycles { get; private set; }

    /// <summary>
    /// Holds the service's start until the first read, so that no answer is made from empty state. If that read fails
    /// or takes more than ten seconds, the service starts without it.
    /// </summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await base.StartAsync(cancellationToken);
        try
        {
            await _tried.Task.WaitAsync(_longestFirstRead, cancellationToken);
        }
        catch (TimeoutException)
        {
            LogLate(what);
        }
    }

    /// <summary>Reads what is new and takes it over. What it throws is logged once; it is called again.</summary>
    protected abstract Task FollowAsync(CancellationToken cancellation);

    /// <inheritdoc />
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var ticks = new SharedTicks(interval);
        do
        {
            try
            {
                await FollowAsync(stoppingToken);
                if (_outage.TryEnd())
                {
                    LogFresh(what);
                }
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                // A time-out is a cancellation too, and must not end the service.
                if (_outage.IsNews(error))
                {
                    LogStale(what, error.Message);
                }
            }

            Cycles++;
            _tried.TrySetResult();
        }
        while (await ticks.WaitAsync(stoppingToken));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot read {What}, keeping the last known state: {Reason}")]
    private partial void LogStale(string what, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Still reading {What}: the service starts without waiting")]
    private partial void LogLate(string what);

    [LoggerMessage(Level = LogLevel.Information, Message = "Can read {What} again")]
    private partial void LogFresh(string what);
}
