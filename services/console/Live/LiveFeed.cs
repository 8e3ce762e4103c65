using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.Console.Live;

/// <summary>
/// Polls all sources at an interval, and holds the latest snapshot and the rates of the last few minutes.
/// </summary>
/// <remarks>
/// While no page is open it reads only the totals for the rates, because a full poll wakes every service.
/// </remarks>
internal sealed partial class LiveFeed(
    IServiceScopeFactory scopes, IOptions<ConsoleOptions> options, TimeProvider clock, ILogger<LiveFeed> logger)
    : BackgroundService
{
    /// <summary>The number of samples retained, which is five minutes at the default interval.</summary>
    public const int HistoryLength = 150;

    private readonly Queue<RateSample> _history = new();
    private (DateTimeOffset At, IngestionTotals Totals)? _previous;
    private LiveSnapshot _rates = LiveSnapshot.Empty;

    /// <summary>The latest snapshot.</summary>
    public LiveSnapshot Current { get; private set; } = LiveSnapshot.Empty;

    /// <summary>
    /// Raised on the feed's own thread after each poll. Having a subscriber means that a page is open.
    /// </summary>
    public event Action? Changed;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var untraced = SuppressInstrumentationScope.Begin();
        using var timer = new PeriodicTimer(options.Value.PollInterval, clock);
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await PollAsync(stoppingToken);
                await timer.WaitForNextTickAsync(stoppingToken);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                LogFailed(error);
                await Task.Delay(options.Value.PollInterval, clock, stoppingToken)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    /// <summary>Returns the latest snapshot, polling first if no page was open.</summary>
    public async Task<LiveSnapshot> OpenAsync(CancellationToken cancellation)
    {
        if (Changed is null && !(clock.GetUtcNow() - Current.TakenAt < options.Value.PollInterval))
        {
            await using var scope = scopes.CreateAsyncScope();
            await PollAllAsync(scope.ServiceProvider.GetRequiredService<LiveSources>(), cancellation);
        }

        return Current;
    }

    private async Task PollAsync(CancellationToken cancellation)
    {
        await using var scope = scopes.CreateAsyncScope();
        var sources = scope.ServiceProvider.GetRequiredService<LiveSources>();
        var totals = await sources.ReadTotalsAsync(cancellation);
        AddSample(clock.GetUtcNow(), totals);
        _rates = LiveSnapshot.Empty with { Totals = totals, History = [.. _history] };
        if (Changed is not null)
        {
            await PollAllAsync(sources, cancellation);
            Changed?.Invoke();
        }
    }

    private async Task PollAllAsync(LiveSources sources, CancellationToken cancellation)
    {
        var services = sources.ReadServicesAsync(cancellation);
        var recent = sources.ReadRecentAsync(cancellation);
        var rejects = sources.ReadRejectsAsync(cancellation);
        Current = _rates with
        {
            TakenAt = clock.GetUtcNow(),
            Services = await services,
            Recent = await recent,
            Rejects = await rejects,
        };
    }

    private void AddSample(DateTimeOffset now, IngestionTotals? totals)
    {
        var seconds = _previous is { } before ? (now - before.At).TotalSeconds : 0;
        _history.Enqueue(new RateSample
        {
            At = now,
            EventsIn = Rate(totals?.Accepted, _previous?.Totals.Accepted, seconds),
            MessagesOut = Rate(totals?.Published, _previous?.Totals.Published, seconds),
        });
        while (_history.Count > HistoryLength)
        {
            _history.Dequeue();
        }

        _previous = totals is null ? null : (now, totals);
    }

    // A counter that decreased belongs to a restarted process.
    private static double? Rate(long? now, long? before, double seconds) =>
        now is null || before is null || now < before || seconds <= 0 ? null : (now - before) / seconds;

    [LoggerMessage(Level = LogLevel.Error, Message = "The live view could not be refreshed")]
    private partial void LogFailed(Exception error);
}
