using System.Net;
using System.Text.Json;
using Ecom.Api.Training;
using Ecom.Contracts.Features;
using Ecom.Contracts.Models;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Training;

public sealed class ModelMonitoringTests(Backends backends) : IClassFixture<Backends>
{
    private const string Model = "/v1/models/recommendation";

    private readonly DateTimeOffset _now = DateTimeOffset.UtcNow;
    private readonly List<string> _lines = [];

    [Fact]
    public async Task Broken_tracking_stops_training_without_retries_until_someone_gives_a_reason()
    {
        await using var training = await TrainingFixture.StartAsync(backends, ("Training:RetrainPause", "00:00:00"));
        await training.ExecuteAsync("""
            insert into products (product_id, version, name, active)
            select 'p' || i, 1, 'Tea', true from generate_series(0, 29) i
            """);
        AddViews(training, "p", fromHoursAgo: 700, toHoursAgo: 2);
        await training.TrainAsync("popularity");
        AddViews(training, "gid-", 2, 0);

        var id = await training.StartRunAsync("popularity");
        var run = await training.WaitForAsync(id, "failed");

        Assert.Contains("2,000 of 2,000 view events name unknown products", run.GetProperty("error").GetString());
        Assert.Equal(
            ["passed", "failed", "passed", "skipped", "passed"], Select(run.GetProperty("dataChecks"), "status"));
        Assert.Equal(id, (await training.GetAsync(Model)).GetProperty("stoppedRunId").GetGuid());
        await training.Service.Services.GetRequiredService<RetrainingStore>()
            .QueueUnlessRecentAsync("recommendation", "schedule", "schedule", default);
        Assert.Equal("FailDataChecks", (await ListActionsAsync(training))[0]);

        using var refused = await training.PostAsync("/v1/runs", new { trainer = "als", ignoreDataChecks = true });
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        var request = new { runId = Guid.NewGuid(), trainer = "popularity", ignoreDataChecks = true, reason = "Known" };
        (await training.PostAsync("/v1/runs", request)).Dispose();
        var forced = await training.WaitForAsync(request.runId, "succeeded");
        Assert.Equal(2_000, forced.GetProperty("dataSet").GetProperty("rows").GetInt32());
        Assert.Null((await training.GetAsync(Model)).GetProperty("stoppedRunId").GetString());

        var next = await training.WaitForAsync(await training.StartRunAsync("popularity"), "succeeded");
        Assert.Equal("warning", Select(next.GetProperty("dataChecks"), "status")[1]);
    }

    [Fact]
    public async Task Served_versions_are_compared_with_their_own_past_and_drift_survives_a_lost_artefact()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.ExecuteAsync("""
            insert into models (name, last_version) values ('recommendation', 3), ('segments', 3);
            insert into runs (run_id, trainer, model, reason, requested_by, options, state, queued_at)
            select gen_random_uuid(), replace(name, 'recommendation', 'als'), name, '', '', '{}', 'succeeded', now()
            from models;
            insert into versions (model, version, trainer, run_id, seed, options, metric, metrics, baselines,
                passed_gate, verdict, data_set, artefact_file, artefact_bytes, artefact_sha256, trained_at)
            select model, 2, trainer, run_id, 1, options, '', '{}', '{}', true, '',
                jsonb_build_object('source', '', 'rows', 1, 'checksum', '', 'from', now(), 'to', now()),
                model || '/2.bin', 1, '', now()
            from runs;
            insert into aliases (model, alias, version, set_at) select model, 'champion', 2, now() from versions
            """);

        Assert.True(await IsFallReportedAsync("recommendation", version: 1));
        Assert.False(await IsFallReportedAsync("recommendation", version: 3));
        Assert.True(await IsFallReportedAsync("segments", version: 2));
        Assert.False(await IsFallReportedAsync("segments", version: 1));

        using var check = await training.PostAsync("/v1/models/segments/checks", new { });
        Assert.Contains("artefact is missing", await check.Content.ReadAsStringAsync());
        Assert.NotEmpty(Select(await training.GetAsync("/v1/models/segments/checks"), "status"));

        async Task<bool> IsFallReportedAsync(string model, int version)
        {
            var store = training.Service.Services.GetRequiredService<QualityStore>();
            Assert.Empty(await store.AddOnceAsync(new("test", Guid.NewGuid()), Measure(1, 0.5), default));
            return await store.AddOnceAsync(new("test", Guid.NewGuid()), Measure(2, 0.2), default) is [_];

            ModelOutcomesMeasured Measure(int days, double value) => new()
            {
                Model = model, Version = version, SampleSize = 2_000, From = _now, To = _now.AddDays(days),
                Metrics = new Dictionary<string, double> { ["quality"] = value },
            };
        }
    }

    [Fact]
    public async Task Drift_is_published_once_retrains_its_model_and_ends_when_it_has_been_learnt()
    {
        await using var training = await TrainingFixture.StartAsync(
            backends, ("Training:RetrainCheckInterval", "00:00:00.2"));
        using var early = await training.PostAsync($"{Model}/checks", new { });
        Assert.Equal(HttpStatusCode.Conflict, early.StatusCode);
        AddViews(training, "p", fromHoursAgo: 700, toHoursAgo: 48);
        await training.TrainAsync("popularity");
        await JobCycle.RunAsync<MonitorJob>(training.Service);
        await JobCycle.RunAsync<MonitorJob>(training.Service);
        Assert.Equal(["insufficient-data"], Select(await training.GetAsync($"{Model}/checks"), "status"));
        Assert.Contains("stable", Select(await training.GetAsync($"{Model}/checks?weekly=true"), "status"));

        AddViews(training, "new-", 47, 24);
        var checks = await Task.WhenAll(CheckAsync(training), CheckAsync(training));
        await Eventually.ReadAsync(() => training.ChampionAsync(), version => version == 2, 400);

        Assert.Contains("drift", checks);
        await training.ReceiveAsync<FeatureDriftDetected>(
            drift => drift is { Model: "recommendation", Version: 1, Feature: "products", SampleSize: 400 });
        Assert.Equal(
            ["StartRun", "DetectDrift", "StartRun"],
            (await ListActionsAsync(training)).Where(action => action is "StartRun" or "DetectDrift"));
        AddViews(training, "new-", 23, 0);
        Assert.Equal("insufficient-data", await CheckAsync(training));
        await training.ExecuteAsync(
            "update drift_checks set to_at = to_at - interval '2 days' where result ->> 'status' = 'drift'");
        Assert.Equal("stable", await CheckAsync(training));

        await training.ExecuteAsync(
            "update drift_checks set to_at = to_at - interval '401 days' where result ->> 'status' like 'in%'");
        await CheckAsync(training);
        Assert.DoesNotContain("insufficient-data", Select(await training.GetAsync($"{Model}/checks"), "status"));
    }

    private static async Task<string> CheckAsync(TrainingFixture training)
    {
        using var response = await training.PostAsync($"{Model}/checks", new { });
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<DriftResult>())!.Status;
    }

    private static async Task<string[]> ListActionsAsync(TrainingFixture training)
    {
        using var client = training.Service.CreateClient("ops");
        return Select(await client.GetFromJsonAsync<JsonElement>("/v1/audit"), "action");
    }

    private static string[] Select(JsonElement rows, string name) =>
        [.. rows.EnumerateArray().Select(row => row.GetProperty(name).GetString()!)];

    private void AddViews(TrainingFixture training, string prefix, int fromHoursAgo, int toHoursAgo)
    {
        var random = new Random(_lines.Count);
        _lines.AddRange(Enumerable.Range(0, 2_000).Select(number => JsonSerializer.Serialize(new
        {
            customerId = $"c{number % 400}",
            productId = $"{prefix}{random.Next(30)}",
            kind = "ProductViewed",
            weight = 1,
            at = _now.AddHours(((fromHoursAgo - toHoursAgo) * number / 2_000.0) - fromHoursAgo),
        })));
        training.Interactions = PlantedTastes.ToBody(_lines);
    }
}
