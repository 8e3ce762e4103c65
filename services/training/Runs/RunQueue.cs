using System.Collections.Concurrent;
using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Telemetry;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Runs;

/// <summary>
/// Polls for queued runs and executes a few at a time per replica. Runs of the same model execute one at a time and in
/// order, because each is compared with the champion.
/// </summary>
/// <remarks>
/// The holder of the lease <c>train:&lt;model&gt;</c> owns that model's active run. The lease expires when its holder
/// dies. The next holder finds the run still "running" and restarts it.
/// </remarks>
internal sealed partial class RunQueue(
    RunStore runs,
    RunExecution execution,
    Leases leases,
    ServiceIdentity identity,
    IOptions<TrainingOptions> options,
    ILogger<RunQueue> logger) : BackgroundService
{
    // A lease excludes other replicas from a model, but not other workers in this one.
    private readonly ConcurrentDictionary<string, bool> _active = new();

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(Enumerable.Range(0, options.Value.RunsThatFit).Select(_ => WorkAsync(stoppingToken)));

    private async Task WorkAsync(CancellationToken stoppingToken)
    {
        var ticks = new SharedTicks(options.Value.PollInterval);
        var outage = new Outage();
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                while (await RunNextAsync(stoppingToken))
                {
                }

                outage.TryEnd();
                await ticks.WaitAsync(stoppingToken);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                if (outage.ShouldLog(error))
                {
                    LogFailed(error);
                }

                await Task.Delay(options.Value.PollInterval, TimeProvider.System, CancellationToken.None);
            }
        }
    }

    private async Task<bool> RunNextAsync(CancellationToken stopping)
    {
        foreach (var model in await runs.ListModelsWithWorkAsync(stopping))
        {
            if (!_active.TryAdd(model, true))
            {
                continue;
            }

            try
            {
                if (await TryRunAsync(model, stopping))
                {
                    return true;
                }
            }
            finally
            {
                _active.TryRemove(model, out _);
            }
        }

        return false;
    }

    private async Task<bool> TryRunAsync(string model, CancellationToken stopping)
    {
        await using var lease = await leases.TryAcquireAsync($"train:{model}", options.Value.LeaseDuration, stopping);
        if (lease is null || await runs.ClaimAsync(model, identity.Instance, stopping) is not { } run)
        {
            return false;
        }

        // The parent must be remote. Otherwise, a run whose request was not sampled would have no span to export on
        // failure.
        ActivityContext.TryParse(run.TraceParent, null, isRemote: true, out var parent);
        using var span = Telemetry.Source.StartActivity("train model", ActivityKind.Internal, parent);
        span?.SetTag("ecom.model", run.Model);
        span?.SetTag("ecom.trainer", run.Trainer);
        span?.SetTag("ecom.training.run", run.RunId);
        await span.WatchAsync(execution.RunAsync(run, lease.Lost, stopping));
        return true;
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Polling for runs failed, retrying")]
    private partial void LogFailed(Exception error);
}
