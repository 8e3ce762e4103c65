using Ecom.Contracts.Features;
using Ecom.Contracts.Models;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging;
using Ecom.Testing.Infrastructure;
using Ecom.Training;
using Ecom.Training.Models;
using Ecom.Training.Monitoring;
using Ecom.Training.Runs;
using Xunit;

namespace Ecom.IntegrationTests.Training;

/// <summary>
/// The cost of training's paged, recurring and per-message queries depends on the result, not on the number of runs,
/// versions and measurements.
/// </summary>
public sealed class TrainingPlanTests(Backends backends)
    : PlanTests(backends, "training", builder => builder.AddTraining())
{
    private const string Model = "recommendation";

    private static readonly DateTimeOffset _now = DateTimeOffset.UtcNow;

    // One run per hour, the newest of them queued, with one version per run and one measurement per version.
    protected override string Fill => $$$"""
        insert into models (name, last_version) values ('{{{Model}}}', {{{Many}}});
        insert into runs (run_id, trainer, model, reason, requested_by, options, state, queued_at)
        select gen_random_uuid(), 'als', '{{{Model}}}', 'schedule', 'test', '{}',
               case when i > {{{Many}}} - 10 then 'queued' when i % 1000 = 0 then 'failed' else 'succeeded' end,
               now() - make_interval(hours => {{{Many}}} - i)
        from generate_series(1, {{{Many}}}) i;
        insert into versions (model, version, trainer, run_id, seed, options, metric, metrics, baselines, passed_gate,
            verdict, data_set, artefact_file, artefact_bytes, artefact_sha256, trained_at)
        select model, position, trainer, run_id, 1, options, 'ndcg', '{}', '{}', true, '', '{}', '', 0, '', queued_at
        from runs;
        insert into aliases (model, alias, version, set_at)
        values ('{{{Model}}}', 'champion', {{{Many}}}, now()), ('{{{Model}}}', 'challenger', {{{Many}}} - 1, now());
        insert into promotions (model, version, kind, promoted_by, reason, promoted_at)
        select model, version, 'promoted', 'gate', '', trained_at from versions order by version;
        insert into outcomes (model, version, from_at, to_at, sample_size, metrics)
        select model, version, trained_at - interval '1 hour', trained_at, 2000, '{"clickThroughRate": 0.1}'
        from versions;
        insert into products (product_id, version, name, active)
        select 'p' || i, 1, 'Tea', true from generate_series(1, {{{Many}}}) i;
        """;

    [Fact]
    public Task A_replica_looks_up_only_the_versions_in_its_folder() => AssertCheapAsync<ArtefactStore>(
        async store => Assert.Single(await store.FindAsync([$"{Model}/7.bin", "notes.txt"], default)));

    [Fact]
    public async Task List_queries_read_only_the_rows_they_return()
    {
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync(null, null, null, Page, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync(null, null, Many / 2, Page, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync("failed", null, null, Page, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync("running", null, null, Page, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync(null, "als", Many / 2, Page, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync(null, "popular", null, Page, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListAsync("failed", "als", null, Page, default));
        await AssertCheapAsync<ModelStore>(registry => registry.ListOutcomesAsync(Model, Page, default));
        await AssertCheapAsync<ModelStore>(registry => registry.ListPromotionsAsync(Model, default));
    }

    [Fact]
    public async Task Polling_for_work_does_not_scan_the_runs()
    {
        await AssertCheapAsync<RetrainingStore>(retraining => retraining.ListServedAsync(default));
        await AssertCheapAsync<RetrainingStore>(retraining => retraining.ReadFirstModelStateAsync(Model, default));
        await AssertCheapAsync<RunStore>(runs => runs.ListModelsWithWorkAsync(default));
        await AssertCheapAsync<RunStore>(runs => runs.ClaimAsync(Model, "test", default));
        await AssertCheapAsync<ModelStore>(registry => registry.FindChampionAsync(Model, default));
        await AssertCheapAsync<ModelStore>(registry => registry.FindChallengerAsync(Model, default));
    }

    [Fact]
    public async Task Measurement_and_drift_queries_do_not_scan_older_rows()
    {
        var measured = new ModelOutcomesMeasured
        {
            Model = Model,
            Version = Many,
            Metrics = new Dictionary<string, double> { ["clickThroughRate"] = 0.01 },
            SampleSize = 2_000,
            From = _now.AddHours(-1),
            To = _now,
        };
        var drift = new FeatureDriftDetected
        {
            Feature = "views",
            Statistic = "psi",
            Value = 1,
            Threshold = 0.2,
            SampleSize = 1_000,
            DetectedAt = _now,
        };
        await AssertCheapAsync<QualityStore>(quality => quality.AddOnceAsync(Entry(), measured, default));
        await AssertCheapAsync<QualityStore>(quality => quality.AddOnceAsync(Entry(), drift, default));
    }

    private static InboxEntry Entry() => new("test", Guid.NewGuid());
}
