using System.Diagnostics;
using System.Text.Json;
using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Training.Drift;
using Ecom.Training.Models;
using Ecom.Training.Tasks;
using Ecom.Training.Trainers;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Training.Runs;

/// <summary>
/// Completes a successful run by storing the version, its file and gate result, the promotion and their messages in
/// one transaction.
/// </summary>
internal sealed class VersionWriter(
    NpgsqlDataSource database,
    RunStore runs,
    ArtefactFolder artefacts,
    ChampionStore champions,
    Outbox outbox,
    IOptions<TrainingOptions> options,
    TimeProvider clock)
{
    /// <summary>Registers the version.</summary>
    /// <returns>Null if another replica has taken over the run, in which case nothing was changed.</returns>
    public async Task<VersionRow?> RegisterAsync(FinishedTraining finished, CancellationToken cancellation)
    {
        var (sha256, bytes) = await ArtefactFolder.MeasureAsync(finished.Task.ArtefactFile, cancellation);
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var run = finished.Run;
        var number = await connection.ExecuteScalarAsync<int>(
            """
            update models set last_version = last_version + 1, stopped_run_id = null where name = @Model
            returning last_version
            """,
            new { run.Model },
            cancellation);
        var end = new RunEnd(RunState.Succeeded, finished.Log) { DataSet = finished.Result.DataSet };
        if (!await runs.EndAsync(connection, run.RunId, run.Owner!, end, cancellation))
        {
            return null;
        }

        var champion = await ModelStore.FindChampionAsync(connection, run.Model, cancellation);
        var hasDrifted = champion is not null
            && await DriftStore.HasDriftedAsync(connection, run.Model, champion.Version, cancellation);
        var gate = Challenge.Evaluate(finished, champion, sha256, hasDrifted, options.Value);
        var isHeld = gate.Passed && await ChampionStore.IsHeldAsync(connection, run.Model, cancellation);
        if (isHeld)
        {
            gate = gate with
            {
                Reason = $"{gate.Reason} Not promoted: after a roll back, only a person can promote a version.",
            };
        }

        var version = ToVersion(finished, number, champion, gate, sha256, bytes);
        await InsertAsync(connection, version, cancellation);
        await using (var file = File.OpenRead(finished.Task.ArtefactFile))
        {
            await ArtefactStore.WriteAsync(connection, run.Model, number, file, cancellation);
        }

        artefacts.Add(finished.Task.ArtefactFile, version.ArtefactFile);
        await PublishAsync(connection, version, finished.Result.Metrics, cancellation);
        if (gate.Passed && !isHeld && options.Value.AutoPromote)
        {
            await champions.ReplaceAsync(
                connection, champion, version, ChampionStore.Gatekeeper, gate.Reason, cancellation);
            await RunStore.DropImportedAsync(connection, Challenge.ListBeatenBaselines(finished), cancellation);
        }

        if (Challenge.FindBetterBaseline(finished, champion) is { } baseline)
        {
            await runs.QueueAsync(connection, baseline, cancellation);
        }

        await connection.CommitAsync(cancellation);
        return version;
    }

    private VersionRow ToVersion(
        FinishedTraining finished, int number, VersionRow? champion, GateResult gate, string sha256, long bytes)
    {
        var (run, result) = (finished.Run, finished.Result);
        return new VersionRow
        {
            Model = run.Model,
            Version = number,
            Trainer = run.Trainer,
            RunId = run.RunId,
            Seed = Challenge.ReadOptions(finished.Trainer, run.Options.GetRawText()).Seed,
            Options = run.Options.GetRawText(),
            Settled = result.Settled is null ? null : ToJson(result.Settled),
            Metric = finished.Trainer.Metric,
            Metrics = ToJson(result.Metrics),
            Baselines = ToJson(result.Baselines),
            Replay = result.Replay is null ? null : ToJson(result.Replay),
            Protocol = result.Protocol,
            ChampionVersion = champion?.Version,
            ChampionMetrics = result.Champion is null ? null : ToJson(result.Champion),
            PassedGate = gate.Passed,
            Verdict = gate.Reason,
            DataSet = ToJson(result.DataSet),
            ArtefactFile = ArtefactFolder.GetName(run.Model, number),
            ArtefactBytes = bytes,
            ArtefactSha256 = sha256,
            TrainedAt = clock.GetUtcNow(),
            Aliases = [],
        };
    }

    private static async Task InsertAsync(
        NpgsqlConnection connection, VersionRow version, CancellationToken cancellation)
    {
        const string Sql = """
            insert into versions (
                model, version, trainer, run_id, seed, options, settled, metric, metrics, baselines, champion_version,
                champion_metrics, passed_gate, verdict, data_set, artefact_file, artefact_bytes, artefact_sha256,
                trained_at, replay, protocol)
            values (
                @Model, @Version, @Trainer, @RunId, @Seed, @Options::jsonb, @Settled::jsonb, @Metric,
                @Metrics::jsonb, @Baselines::jsonb, @ChampionVersion, @ChampionMetrics::jsonb, @PassedGate, @Verdict,
                @DataSet::jsonb, @ArtefactFile, @ArtefactBytes, @ArtefactSha256, @TrainedAt, @Replay::jsonb,
                @Protocol);
            insert into aliases (model, alias, version, set_at)
            values (@Model, 'challenger', @Version, @TrainedAt)
            on conflict (model, alias) do update set version = excluded.version, set_at = excluded.set_at
            """;

        await connection.ExecuteAsync(Sql, version, cancellation);
    }

    private async Task PublishAsync(
        NpgsqlConnection connection,
        VersionRow version,
        IReadOnlyDictionary<string, double> metrics,
        CancellationToken cancellation)
    {
        var message = new ModelTrained
        {
            Model = version.Model,
            Version = version.Version,
            Trainer = version.Trainer,
            RunId = version.RunId,
            PassedGate = version.PassedGate,
            Metrics = metrics,
            TrainedAt = version.TrainedAt,
        };
        await outbox.AddAsync(
            connection, [new OutboxMessage(Guid.NewGuid(), message, Activity.Current?.Id)], cancellation);
    }

    private static string ToJson<T>(T value) => JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
}

/// <summary>The output of a run that is ready to be registered.</summary>
internal sealed record FinishedTraining
{
    public required RunRow Run { get; init; }

    public required Trainer Trainer { get; init; }

    public required TrainingTask Task { get; init; }

    public required TrainingResult Result { get; init; }

    public required string Log { get; init; }
}
