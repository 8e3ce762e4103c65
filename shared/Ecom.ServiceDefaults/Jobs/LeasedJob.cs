using System.Diagnostics;
using System.Diagnostics.Metrics;
using Ecom.ServiceDefaults.Health;
using Ecom.ServiceDefaults.Telemetry;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>
/// Work that one replica at a time looks for at an interval; when it fails or dies, it or another replica continues.
/// </summary>
/// <remarks>
/// A job that looks more often than a lease lasts keeps it between its looks, until it fails or the service stops.
/// </remarks>
/// <param name="name">Name of the lease.</param>
/// <param name="interval">Time between looks.</param>
/// <param name="leases">The service's leases.</param>
/// <param name="logger">Where failures are logged.</param>
public abstract partial class LeasedJob(string name, TimeSpan interval, Leases leases, ILogger logger)
    : BackgroundService, IMonitoredJob
{
    /// <summary>How long the job of a replica that died waits for another one, at most.</summary>
    internal static readonly TimeSpan LeaseDuration = TimeSpan.FromSeconds(15);

    private static readonly ActivitySource _source = new("Ecom.Jobs");
    private static readonly Meter _meter = new("Ecom.Jobs");
    private static readonly Histogram<double> _duration = _meter.CreateHistogram<double>(
        "ecom.jobs.duration", "s", "What a job did at one of its looks, if only to find nothing.");

    private readonly Outage _outage = new();
    private volatile Stopwatch? _look;
    private Lease? _lease;
    private Task<bool>? _tick;
    private volatile TaskCompletionSource _woken = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The longest wait after a failure: a short outage must not cost an hourly job its turn.</summary>
    internal TimeSpan RetryAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Completed cycles, including those that failed or found the lease taken.</summary>
    internal long Cycles { get; private set; }

    /// <summary>A sentence that names the job, without the cause; null if its last look here did not fail.</summary>
    /// <remarks>A look may last for months: one that has lasted a while counts as working.</remarks>
    public string? Trouble =>
        _outage.IsOngoing && !(_look?.Elapsed > RetryAfter) ? $"Job {name} failed." : null;

    /// <summary>
    /// Does what is due, resumable: it can be cancelled at any time and is called again at the next interval.
    /// </summary>
    protected abstract Task RunAsync(CancellationToken cancellation);

    /// <summary>Makes the job look now, or right after the look that is under way.</summary>
    protected void Wake() => _woken.TrySetResult();

    /// <inheritdoc />
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var ticks = new SharedTicks(JobHurry.Shorten(interval, Environment.GetEnvironmentVariable(JobHurry.Variable)));
        do
        {
            try
            {
                await RunIfFreeAsync(stoppingToken);
                if (_outage.TryEnd())
                {
                    LogWorking(name);
                }
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                break;
            }
            catch (Exception error)
            {
                _look = null;

                // What fails here may work on another replica.
                await GiveBackAsync();
                if (_outage.IsNews(error))
                {
                    Report(error);
                }
            }

            Cycles++;
        }
        while (await WaitAsync(ticks, stoppingToken));

        await GiveBackAsync();
    }

    private async Task<bool> WaitAsync(SharedTicks ticks, CancellationToken stopping)
    {
        _tick ??= ticks.WaitAsync(stopping);
        var woken = _outage.IsOngoing && interval > RetryAfter
            ? Task.WhenAny(_woken.Task, Task.Delay(RetryAfter, stopping))
            : _woken.Task;
        if (await Task.WhenAny(_tick, woken) == _tick)
        {
            _tick = null;
        }
        else
        {
            _woken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        return !stopping.IsCancellationRequested;
    }

    // A job that finds nothing to do has no span: one is made for the failure, and gives the log line its trace.
    private void Report(Exception error)
    {
        using var span = _source.StartActivity("report failed job");
        span?.SetTag("ecom.job.name", name);
        span.Fail(error);
        LogFailed(error, name);
    }

    private async Task RunIfFreeAsync(CancellationToken stopping)
    {
        if (_lease is not { IsHeld: true })
        {
            await GiveBackAsync();
            _lease = await leases.TryAcquireAsync(name, LeaseDuration, stopping);
        }

        if (_lease is not { IsHeld: true } lease)
        {
            return;
        }

        using var both = CancellationTokenSource.CreateLinkedTokenSource(stopping, lease.Lost);
        var look = _look = Stopwatch.StartNew();
        await RunAsync(both.Token);
        _duration.Record(look.Elapsed.TotalSeconds, new KeyValuePair<string, object?>("ecom.job.name", name));
        if (interval >= LeaseDuration)
        {
            await GiveBackAsync();
        }
    }

    private async Task GiveBackAsync()
    {
        if (_lease is { } lease)
        {
            _lease = null;
            await lease.DisposeAsync();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Job {Job} failed, trying again")]
    private partial void LogFailed(Exception error, string job);

    [LoggerMessage(Level = LogLevel.Information, Message = "Job {Job} works again")]
    private partial void LogWorking(string job);
}
