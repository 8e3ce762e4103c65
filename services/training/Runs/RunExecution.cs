using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Ecom.Training.Models;
using Ecom.Training.Products;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;
using Ecom.Training.Trainers.Recommenders;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Training.Runs;

/// <summary>Executes one claimed run to completion.</summary>
internal sealed partial class RunExecution(
    RunStore runs,
    ModelStore registry,
    ArtefactFolder artefacts,
    CatalogueStore catalogue,
    PlacementSource placements,
    VersionWriter registration,
    TrainingProcess process,
    IOptions<TrainingOptions> options,
    TimeProvider clock,
    ILogger<RunExecution> logger)
{
    // How often a run is started if its replica crashes.
    private const int Attempts = 3;

    /// <summary>Trains in a child process while reporting progress and watching for cancellation.</summary>
    /// <param name="run">The run, claimed by this process.</param>
    /// <param name="lost">Signals that the model's lease was lost, so another replica may have started the run.</param>
    /// <param name="stopping">Signals that this process is stopping, so the run returns to the queue.</param>
    public async Task RunAsync(RunRow run, CancellationToken lost, CancellationToken stopping)
    {
        var log = new LogTail();
        if (CheckCanStart(run) is { } rejection)
        {
            await EndAsync(run, rejection, stopping);
            return;
        }

        try
        {
            var end = await TrainAsync(run, log, lost, stopping);
            if (end is not null)
            {
                await EndAsync(run, end, stopping);
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            await runs.RequeueAsync(run.RunId, run.Owner!, CancellationToken.None);
            throw;
        }
        catch (OperationCanceledException) when (lost.IsCancellationRequested)
        {
            LogLost(run.RunId);
        }
        finally
        {
            if (!lost.IsCancellationRequested)
            {
                artefacts.DeleteWorkFolders(run.RunId);
            }
        }
    }

    private static RunEnd? CheckCanStart(RunRow run)
    {
        if (run.CancelRequested)
        {
            return new RunEnd(RunState.Cancelled, run.Log);
        }

        return run.Attempt > Attempts
            ? new RunEnd(RunState.Failed, run.Log)
            {
                Error = $"Started {Attempts} times, and each time the replica died. "
                    + "Look for the crash in the logs of the service, then start the run again.",
            }
            : null;
    }

    // Returns null if the run was registered or no longer belongs to this replica.
    private async Task<RunEnd?> TrainAsync(
        RunRow run, LogTail log, CancellationToken lost, CancellationToken stopping)
    {
        var trainer = TrainerCatalogue.Find(run.Trainer);
        if (trainer is null)
        {
            return Failure(log, $"There is no trainer '{run.Trainer}' any more. Known: {TrainerCatalogue.Names}.");
        }

        using var limit = new CancellationTokenSource(options.Value.RunTimeout, clock);
        using var cancelled = new CancellationTokenSource();
        using var any = CancellationTokenSource.CreateLinkedTokenSource(lost, stopping, limit.Token, cancelled.Token);
        try
        {
            var task = await CreateTaskAsync(run, log, any.Token);
            var end = await MonitorAsync(run, task, log, cancelled, any.Token);
            return end.Result is { } result
                ? await RegisterAsync(run, trainer, task, result, log, any.Token)
                : Failure(log, end.Error ?? "The training process gave no reason. Read the run's log.") with
                {
                    IsStoppedByChecks = end.IsStoppedByChecks,
                };
        }
        catch (OperationCanceledException) when (cancelled.IsCancellationRequested)
        {
            return new RunEnd(RunState.Cancelled, log.ToString());
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            return Failure(log, $"It took longer than {options.Value.RunTimeout} and was killed. Train on less with "
                + "historyDays, or raise Training:RunTimeout.");
        }
    }

    private static RunEnd Failure(LogTail log, string error) =>
        new(RunState.Failed, log.ToString()) { Error = error };

    private async Task<TrainingTask> CreateTaskAsync(RunRow run, LogTail log, CancellationToken cancellation)
    {
        var champion = await registry.FindChampionAsync(run.Model, cancellation);
        return new TrainingTask
        {
            RunId = run.RunId,
            Trainer = run.Trainer,
            Options = run.Options,
            Champion = champion is null
                ? null
                : new ChampionConfig
                {
                    Version = champion.Version,
                    Trainer = champion.Trainer,
                    Options = JsonSerializer.Deserialize<JsonElement>(champion.Options),
                    Settled = TunedConfig.Read(champion.Settled),
                    DataSet = champion.ReadDataSet(),
                },

            // The files of a first import often end on different days, and there is no model to protect yet.
            IgnoreDataChecks = run.IgnoreDataChecks || !options.Value.EnforceDataChecks || run.RequestedBy == "import",
            AcceptedFailures = await runs.ListAcceptedFailuresAsync(run.Model, cancellation),
            StartedAt = run.StartedAt,
            Catalogue = TrainerCatalogue.Find(run.Trainer) is RecommenderTrainer or RatingsTrainer
                ? await catalogue.ListAsync(cancellation)
                : [],
            Placements = TrainerCatalogue.Find(run.Trainer) is RecommenderTrainer
                ? await placements.ReadAsync(log, cancellation)
                : null,
            MemoryLimitMegabytes = options.Value.MemoryLimit,
            Threads = options.Value.Threads,
            ArtefactFile = Path.Combine(artefacts.CreateWorkFolder(run.RunId, run.Attempt), "artefact"),
        };
    }

    private async Task<ProcessOutcome> MonitorAsync(
        RunRow run,
        TrainingTask task,
        LogTail log,
        CancellationTokenSource cancelled,
        CancellationToken cancellation)
    {
        var progress = new RunProgress(0, "starting");
        var training = process.RunAsync(
            task,
            sharesProcess: run.RequestedBy == "import",
            report =>
            {
                if (report is { Progress: { } share, Stage: { } begun })
                {
                    progress = progress with { Share = share, Stage = begun };
                    log.Add(string.Create(CultureInfo.InvariantCulture, $"{clock.GetUtcNow():u} {share:P0} {begun}"));
                }

                progress = progress with
                {
                    Predictions = report.Predictions ?? progress.Predictions,
                    DataChecks = report.DataChecks ?? progress.DataChecks,
                };
            },
            log,
            cancellation);
        while (!training.IsCompleted)
        {
            if (await ReportProgressAsync(run, progress, log))
            {
                await cancelled.CancelAsync();
            }

            await Task.WhenAny(
                training, Task.Delay(options.Value.PollInterval, TimeProvider.System, CancellationToken.None));
        }

        var end = await training;
        // Saves the reports since the last poll. For a short run, that is all of them.
        await ReportProgressAsync(run, progress, log);
        var failed = progress.DataChecks?.Where(check => check.Status == DataCheckResult.Failed).ToArray() ?? [];
        foreach (var check in failed)
        {
            Telemetry.FailedChecks.Add(1, new TagList { { "ecom.model", run.Model }, { "kind", check.Name } });
        }

        return end with { IsStoppedByChecks = failed.Length > 0 && !task.IgnoreDataChecks };
    }

    private async Task<bool> ReportProgressAsync(RunRow run, RunProgress progress, LogTail log)
    {
        try
        {
            return await runs.ReportAsync(
                run.RunId, run.Owner!, progress, log.ToString(), CancellationToken.None);
        }
        catch (NpgsqlException error)
        {
            // The database is briefly unavailable. If that lasts, the lease is lost, which ends the run here.
            LogReportFailed(error, run.RunId);
            return false;
        }
    }

    private async Task<RunEnd?> RegisterAsync(
        RunRow run,
        Trainer trainer,
        TrainingTask task,
        TrainingResult result,
        LogTail log,
        CancellationToken cancellation)
    {
        if (!File.Exists(task.ArtefactFile))
        {
            return Failure(log, "The training process reported success but left no artefact. Read the run's log.");
        }

        var version = await registration.RegisterAsync(
            new FinishedTraining { Run = run, Trainer = trainer, Task = task, Result = result, Log = log.ToString() },
            cancellation);
        if (version is not null)
        {
            Count(run, RunState.Succeeded);
            LogRegistered(run.RunId, version.Model, version.Version, version.Verdict);
        }

        return null;
    }

    private async Task EndAsync(RunRow run, RunEnd end, CancellationToken cancellation)
    {
        if (await runs.EndAsync(run.RunId, run.Owner!, end, cancellation))
        {
            if (end.State == RunState.Failed)
            {
                Activity.Current?.SetStatus(ActivityStatusCode.Error);
            }

            Count(run, end.State);
            LogEnded(run.RunId, run.Trainer, end.State, end.Error);
        }
    }

    private void Count(RunRow run, string state)
    {
        var trainer = new KeyValuePair<string, object?>("ecom.trainer", run.Trainer);
        Telemetry.Runs.Add(1, new TagList { trainer, { "ecom.training.state", state } });
        Telemetry.RunDuration.Record((clock.GetUtcNow() - run.StartedAt!.Value).TotalSeconds, trainer);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Run {RunId} made {Model} version {Version}: {Verdict}")]
    private partial void LogRegistered(Guid runId, string model, int version, string verdict);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Run {RunId} of {Trainer} ended {State}: {Error}")]
    private partial void LogEnded(Guid runId, string trainer, string state, string? error);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Progress of run {RunId} could not be written")]
    private partial void LogReportFailed(Exception error, Guid runId);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The lease of run {RunId} was lost; another replica takes over")]
    private partial void LogLost(Guid runId);
}
