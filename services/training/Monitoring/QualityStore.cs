using System.Diagnostics;
using System.Text.Json;
using Ecom.Contracts.Features;
using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Training.Drift;
using Ecom.Training.Models;
using Ecom.Training.Runs;
using Ecom.Training.Trainers;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Training.Monitoring;

/// <summary>Stores the monitoring data of served models in the tables <c>drifts</c> and <c>outcomes</c>.</summary>
internal sealed class QualityStore(
    NpgsqlDataSource database,
    RetrainingStore retraining,
    AutomaticAuditWriter audit,
    Outbox outbox,
    IOptions<TrainingOptions> options,
    TimeProvider clock)
{
    // The number of outcomes that a live measurement needs before it is evaluated.
    private const int MinimumOutcomes = 100;

    private const int PastDays = 30;

    /// <summary>Records a drift and retrains its model, or else all, unless the message is a duplicate.</summary>
    public async Task AddOnceAsync(InboxEntry entry, FeatureDriftDetected drift, CancellationToken cancellation)
    {
        const string Sql = """
            insert into drifts (feature, statistic, value, threshold, sample_size, detected_at)
            values (@Feature, @Statistic, @Value, @Threshold, @SampleSize, @DetectedAt)
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (!await entry.TryRecordAsync(connection, cancellation))
        {
            return;
        }

        await connection.ExecuteAsync(Sql, drift, cancellation);
        await audit.WriteAsync(
            connection,
            "DetectDrift",
            $"model:{drift.Model ?? "all"}",
            new { drift.Version, drift.Feature, drift.Statistic, drift.Value, drift.Threshold, drift.SampleSize },
            $"The feature '{drift.Feature}' has drifted.",
            cancellation);
        if (drift.Model == FraudDrift.Model)
        {
            await DriftStore.InsertAsync(connection, drift.Model, false, FraudDrift.From(drift), cancellation);
        }

        if (drift.Model is null)
        {
            // Always in the same order, so that two concurrent drifts cannot deadlock.
            foreach (var model in TrainerCatalogue.All.Select(trainer => trainer.Model).Distinct().Order())
            {
                await retraining.QueueUnlessRecentAsync(connection, model, "drift", drift.Feature, cancellation);
            }
        }
        else if (await ModelStore.FindChampionAsync(connection, drift.Model, cancellation) is { } champion
            && champion.Version == (drift.Version ?? champion.Version))
        {
            // The fraud service also requests a run, and gives it this id.
            var run = NewRun.From(champion, "drift", "monitor") with { RunId = entry.MessageId };
            await retraining.QueueAfterPauseAsync(connection, run, cancellation);
        }

        await connection.CommitAsync(cancellation);
        Telemetry.Drifts.Add(1, new TagList { { "ecom.model", drift.Model } });
    }

    /// <summary>
    /// Records a measurement, unless the message is a duplicate. If a served version performs worse than expected,
    /// publishes that and retrains the model.
    /// </summary>
    /// <returns>The metrics that are worse than expected.</returns>
    public async Task<IReadOnlyList<Degradation>> AddOnceAsync(
        InboxEntry entry, ModelOutcomesMeasured outcomes, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (!await entry.TryRecordAsync(connection, cancellation))
        {
            return [];
        }

        var found = await FindDegradationsAsync(connection, outcomes, cancellation);
        await InsertOutcomesAsync(connection, outcomes, cancellation);
        await outbox.AddAsync(connection, [.. found.Select(one => ToMessage(outcomes, one))], cancellation);
        if (found.Count > 0)
        {
            await audit.WriteAsync(
                connection, "DetectDegradation", $"model:{outcomes.Model}", found[0], null, cancellation);
            await retraining.QueueUnlessRecentAsync(
                connection, outcomes.Model, "degradation", found[0].Metric, cancellation);
        }

        await connection.CommitAsync(cancellation);
        return found;
    }

    private async Task<IReadOnlyList<Degradation>> FindDegradationsAsync(
        NpgsqlConnection connection, ModelOutcomesMeasured outcomes, CancellationToken cancellation)
    {
        var champion = await ModelStore.FindChampionAsync(connection, outcomes.Model, cancellation);

        // During a rollout, most visitors still get an earlier champion.
        var isServed = outcomes.Version == champion?.Version
            || (outcomes.Model == "recommendation" && outcomes.Version < champion?.Version);
        if (!isServed || outcomes.SampleSize < MinimumOutcomes)
        {
            return [];
        }

        var past = await ReadPastAsync(connection, outcomes, cancellation);
        return [.. QualityCheck.Find(outcomes.Metrics, outcomes.SampleSize, past, options.Value)];
    }

    private OutboxMessage ToMessage(ModelOutcomesMeasured outcomes, Degradation found)
    {
        var message = new ModelQualityDegraded
        {
            Model = outcomes.Model,
            Version = outcomes.Version,
            Metric = found.Metric,
            Value = found.Value,
            Expected = found.Expected,
            DetectedAt = clock.GetUtcNow(),
        };
        return new OutboxMessage(Guid.NewGuid(), message, Activity.Current?.Id);
    }

    private static Task InsertOutcomesAsync(
        NpgsqlConnection connection, ModelOutcomesMeasured outcomes, CancellationToken cancellation)
    {
        const string Sql = """
            insert into outcomes (model, version, from_at, to_at, sample_size, metrics)
            values (@Model, @Version, @From, @To, @SampleSize, @Metrics::jsonb)
            on conflict (model, version, from_at, to_at) do update
            set sample_size = excluded.sample_size, metrics = excluded.metrics
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                outcomes.Model,
                outcomes.Version,
                outcomes.From,
                outcomes.To,
                outcomes.SampleSize,
                Metrics = JsonSerializer.Serialize(outcomes.Metrics, JsonSerializerOptions.Web),
            },
            cancellation);
    }

    // Summarises the measurements of a model, of any version, that ended in the days before this one began.
    // Some measurements always begin at the end of the training data, so their shorter forerunners count too.
    private static async Task<IReadOnlyDictionary<string, PastQuality>> ReadPastAsync(
        NpgsqlConnection connection, ModelOutcomesMeasured outcomes, CancellationToken cancellation)
    {
        const string Sql = """
            select metric.key as name, sum(metric.value::float8 * sample_size) / sum(sample_size) as mean,
                sum(metric.value::float8 ^ 2 * sample_size) / sum(sample_size) as square, sum(sample_size) as size
            from outcomes
            cross join lateral jsonb_each_text(metrics) as metric
            where model = @Model and sample_size > 0 and to_at > @since and to_at < @To
              and (to_at <= @From or (version = @Version and from_at = @From))
            group by metric.key
            """;

        var since = outcomes.From.AddDays(-PastDays);
        var rows = await connection.QueryAsync<(string Name, double Mean, double Square, long Size)>(
            Sql, new { outcomes.Model, outcomes.Version, outcomes.From, outcomes.To, since }, cancellation);
        return rows.ToDictionary(
            row => row.Name, row => new PastQuality(row.Mean, row.Square - (row.Mean * row.Mean), row.Size));
    }
}
