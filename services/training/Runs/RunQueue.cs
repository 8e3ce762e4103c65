using System.Collections.Concurrent;
using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Telemetry;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Runs;

/// <summary>
/// Executes queued runs, a few at a time per replica. Runs of the same model execute one at a time and in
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
    ILogger<RunQueue> logger) : Job(options.Value.PollInterval)
{
    // A lease excludes other replicas from a model, but not other workers in this one.
    private readonly ConcurrentDictionary<string, bool> _active = new();

    public override IReadOnlyList<string> Tables => ["runs"];

    protected override bool IsBusy => !_active.IsEmpty;

    // A worker that claims a run changes the table, which starts the next worker.
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var workers = Enumerable.Range(0, options.Value.RunsThatFit)
            .Select(_ => (Work: Task.CompletedTask, Outage: new Outage())).ToArray();
        do
        {
            if (Array.FindIndex(workers, one => one.Work.IsCompleted) is >= 0 and var free)
            {
                workers[free].Work = WorkAsync(workers[free].Outage, stoppingToken);
            }
        }
        while (await WaitAsync(stoppingToken));

        await Task.WhenAll(workers.Select(one => one.Work));
    }

    private async Task WorkAsync(Outage outage, CancellationToken stopping)
    {
        try
        {
            while (await RunNextAsync(stopping))
            {
            }

            outage.TryEnd();
        }
        catch (Exception error)
        {
            if (!stopping.IsCancellationRequested && outage.ShouldLog(error))
            {
                LogFailed(error);
            }

            RunAgain();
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
