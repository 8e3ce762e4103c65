using System.Diagnostics;
using System.Diagnostics.Metrics;
using Ecom.Hosting.Health;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Telemetry;
using Microsoft.Extensions.Logging;

namespace Ecom.Storage.Jobs;

/// <summary>
/// A job that runs on one replica at a time. If it fails or its replica dies, the same or another replica
/// continues.
/// </summary>
/// <remarks>
/// A job whose interval is shorter than the lease duration holds the lease between runs, until it fails or the service
/// stops.
/// </remarks>
/// <param name="name">Name of the lease.</param>
/// <param name="interval">The least time between runs.</param>
/// <param name="leases">The service's leases.</param>
/// <param name="logger">The logger for failures.</param>
public abstract partial class LeasedJob(string name, TimeSpan interval, Leases leases, ILogger logger)
    : Job(JobIntervalOverride.Shorten(interval, Environment.GetEnvironmentVariable(JobIntervalOverride.Variable))),
        IMonitoredJob
{
    /// <summary>The maximum time before another replica can take over the job of a replica that died.</summary>
    internal static readonly TimeSpan LeaseDuration = TimeSpan.FromSeconds(15);

    private static readonly ActivitySource _source = new("Ecom.Jobs");
    private static readonly Meter _meter = new("Ecom.Jobs");
    private static readonly Histogram<double> _duration = _meter.CreateHistogram<double>(
        "ecom.jobs.duration",
        "s",
        "The duration of one run of a job, even if it finds no work. Attributes: `ecom.job.name`.");

    private readonly Outage _outage = new();
    private volatile Stopwatch? _runTimer;
    private Lease? _lease;

    /// <summary>
    /// The maximum delay after a failure, so that an hourly job does not skip a run because of a short outage.
    /// </summary>
    internal TimeSpan RetryAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// A sentence that names the failed job without the cause, or null if its last run on this replica did not fail.
    /// </summary>
    /// <remarks>A run may last for months, so one that has been running for a while counts as healthy.</remarks>
    public string? Failure =>
        _outage.IsOngoing && !(_runTimer?.Elapsed > RetryAfter) ? $"Job {name} failed." : null;

    /// <summary>
    /// Does the work that is due. It must be resumable, because it can be cancelled at any time and is called again at
    /// the next interval.
    /// </summary>
    protected abstract Task RunAsync(CancellationToken cancellation);

    /// <inheritdoc />
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        do
        {
            try
            {
                await RunIfFreeAsync(stoppingToken);
                if (_outage.TryEnd())
                {
                    LogRecovered(name);
                }
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                break;
            }
            catch (Exception error)
            {
                _runTimer = null;

                // The job may succeed on another replica.
                await ReleaseLeaseAsync();
                if (_outage.ShouldLog(error))
                {
                    Report(error);
                }
            }
        }
        while (await WaitAsync(_outage.IsOngoing ? RetryAfter : null, stoppingToken));

        await ReleaseLeaseAsync();
    }

    // An idle job has no span, so one is started for the failure to give the log entry a trace id.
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
            await ReleaseLeaseAsync();
            _lease = await leases.TryAcquireAsync(name, LeaseDuration, stopping);
        }

        if (_lease is not { IsHeld: true } lease)
        {
            return;
        }

        using var linked = CancellationTokenSource.CreateLinkedTokenSource(stopping, lease.Lost);
        var timer = _runTimer = Stopwatch.StartNew();
        await RunAsync(linked.Token);
        _duration.Record(timer.Elapsed.TotalSeconds, new KeyValuePair<string, object?>("ecom.job.name", name));
        if (interval >= LeaseDuration)
        {
            await ReleaseLeaseAsync();
        }
    }

    private async Task ReleaseLeaseAsync()
    {
        if (_lease is { } lease)
        {
            _lease = null;
            await lease.DisposeAsync();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Job {Job} failed, trying again")]
    private partial void LogFailed(Exception error, string job);

    [LoggerMessage(Level = LogLevel.Information, Message = "Job {Job} has recovered")]
    private partial void LogRecovered(string job);
}
