using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Contracts.Models;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Training;

public sealed class RegistryTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly DateTimeOffset _now = new(2026, 4, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_run_becomes_a_version_the_version_champion_and_its_artefact_can_be_loaded()
    {
        await using var training = await TrainingFixture.StartAsync(backends);

        var version = await training.TrainAsync("item-knn");

        Assert.True(version.GetProperty("passedGate").GetBoolean());
        Assert.Equal(["champion"], version.GetProperty("aliases").EnumerateArray().Select(alias => alias.GetString()));
        Assert.Equal(1_600, version.GetProperty("dataSet").GetProperty("rows").GetInt64());
        var metrics = version.GetProperty("metrics").GetProperty("ndcg@10").GetDouble();
        var popularity = version.GetProperty("baselines").GetProperty("popularity");
        Assert.True(metrics > popularity.GetProperty("ndcg@10").GetDouble());

        var trained = await training.ReceiveAsync<ModelTrained>(_ => true);
        Assert.Equal((1, true, metrics), (trained.Version, trained.PassedGate, trained.Metrics["ndcg@10"]));
        var promoted = await training.ReceiveAsync<ModelPromoted>(_ => true);
        Assert.Equal(("recommendation", 1, null, "gate"),
            (promoted.Model, promoted.Version, promoted.PreviousVersion, promoted.PromotedBy));

        using var client = (await training.AddReplicaAsync(hasOwnFolder: true)).CreateClient("read");
        using var response = await client.GetAsync(promoted.ArtefactPath);
        var bytes = await response.Content.ReadAsByteArrayAsync();
        Assert.Equal(promoted.ArtefactSha256, Convert.ToHexStringLower(SHA256.HashData(bytes)));
        Assert.Equal($"\"{promoted.ArtefactSha256}\"", response.Headers.ETag?.Tag);
        Assert.Equal(60, RecommenderFormat.Read(new MemoryStream(bytes)).ItemIds.Count);
        using var cached = new HttpRequestMessage(HttpMethod.Get, promoted.ArtefactPath);
        cached.Headers.IfNoneMatch.Add(response.Headers.ETag!);
        using var unchanged = await client.SendAsync(cached);
        Assert.Equal(HttpStatusCode.NotModified, unchanged.StatusCode);
        await Eventually.BeTrueAsync(() => Task.FromResult(!training.HasWorkLeft()));
    }

    [Fact]
    public async Task A_version_that_fails_its_gate_leaves_the_champion()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.TrainAsync("popularity");
        await training.TrainAsync("item-knn");
        Assert.Equal(2, await training.ChampionAsync());

        var worse = await training.TrainAsync("popularity");

        Assert.False(worse.GetProperty("passedGate").GetBoolean());
        Assert.Contains("does not beat champion 2", worse.GetProperty("verdict").GetString());
        Assert.Equal(2, worse.GetProperty("championVersion").GetInt32());
        Assert.Equal(2, await training.ChampionAsync());
        var model = await training.GetAsync("/v1/models/recommendation");
        Assert.Equal(3, model.GetProperty("challenger").GetInt32());
        var challenger = await training.GetAsync("/v1/models/recommendation/challenger");
        Assert.Equal(3, challenger.GetProperty("version").GetInt32());
        Assert.Equal([2, 1], Versions(model.GetProperty("promotions")));

        var same = await training.TrainAsync("item-knn");
        Assert.Contains("nothing to promote", same.GetProperty("verdict").GetString());
        await training.ReceiveAsync<ModelPromoted>(promoted => promoted.Version == 2);
        Assert.Equal(2, training.Received<ModelPromoted>().Length);
    }

    [Fact]
    public async Task A_rollback_restores_the_previous_champion_and_announces_it()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await PromoteVersionsAsync(training, count: 2);

        using var back = await training.PostAsync("/v1/models/recommendation/rollback", new { reason = "complaints" });

        Assert.Equal(HttpStatusCode.OK, back.StatusCode);
        Assert.Equal(1, await training.ChampionAsync());
        var heard = await training.ReceiveAsync<ModelRolledBack>(_ => true);
        Assert.Equal((2, 1, "complaints"), (heard.FromVersion, heard.ToVersion, heard.Reason));
        await training.ReceiveAsync<ModelPromoted>(
            one => one is { Version: 1, PreviousVersion: 2, PromotedBy: "client-ops" });

        using var further = await training.PostAsync("/v1/models/recommendation/rollback", new { reason = "more" });
        Assert.Equal(HttpStatusCode.Conflict, further.StatusCode);
        using var promoted = await training.PostAsync(
            "/v1/models/recommendation/promote", new { version = 2, reason = "fixed" });
        Assert.Equal(HttpStatusCode.OK, promoted.StatusCode);
        Assert.Equal(2, await training.ChampionAsync());
        var trail = (await training.GetAsync("/v1/models/recommendation")).GetProperty("promotions");
        Assert.Equal([2, 1, 2, 1], Versions(trail));
        Assert.Equal("rolled-back", trail[1].GetProperty("kind").GetString());
        Assert.Equal(("client-ops", "fixed"),
            (trail[0].GetProperty("promotedBy").GetString(), trail[0].GetProperty("reason").GetString()));
    }

    [Fact]
    public async Task A_rollback_holds_until_an_operator_promotes()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.TrainAsync("popularity");
        await training.TrainAsync("item-knn");
        (await training.PostAsync("/v1/models/recommendation/rollback", new { reason = "complaints" })).Dispose();

        var held = await training.TrainAsync("item-knn");

        Assert.True(held.GetProperty("passedGate").GetBoolean());
        Assert.Contains("only a person can promote a version", held.GetProperty("verdict").GetString());
        Assert.Equal(1, await training.ChampionAsync());

        // The champion may stay, and the gate promotes again.
        using var lifted = await training.PostAsync(
            "/v1/models/recommendation/promote", new { version = 1, reason = "the catalogue is mended" });
        Assert.Equal(HttpStatusCode.OK, lifted.StatusCode);
        await training.TrainAsync("item-knn");
        Assert.Equal(4, await training.ChampionAsync());
    }

    [Fact]
    public async Task A_champion_that_was_promoted_again_rolls_back_to_its_predecessor()
    {
        const string Model = "/v1/models/recommendation";
        await using var training = await TrainingFixture.StartAsync(backends);
        await PromoteVersionsAsync(training, count: 3);

        (await training.PostAsync($"{Model}/rollback", new { reason = "complaints" })).Dispose();
        (await training.PostAsync($"{Model}/promote", new { version = 2, reason = "resume" })).Dispose();
        Assert.Equal(2, await training.ChampionAsync());

        (await training.PostAsync($"{Model}/rollback", new { reason = "more complaints" })).Dispose();

        Assert.Equal(1, await training.ChampionAsync());
    }

    [Fact]
    public async Task A_failed_rollout_rolls_back_unless_a_person_promoted_since_and_is_never_returned_to()
    {
        const string Model = "/v1/models/recommendation";
        await using var training = await TrainingFixture.StartAsync(backends);
        foreach (var version in Enumerable.Range(1, 3))
        {
            await StoreVersionAsync(training, version);
            await PromoteAsync(version, immediate: version == 2);
        }

        Assert.True((await training.ReceiveAsync<ModelPromoted>(one => one.Version == 2)).Immediate);
        Assert.False((await training.ReceiveAsync<ModelPromoted>(one => one.Version == 3)).Immediate);
        var earlier = DateTimeOffset.UtcNow;
        Assert.Equal(3, await FailAsync(2, earlier));
        (await training.PostAsync($"{Model}/rollback", new { reason = "complaints" })).Dispose();
        var rollback = await training.ReceiveAsync<ModelPromoted>(one => one.PreviousVersion == 3);
        Assert.Equal((1, true), (rollback.Version, rollback.Immediate));

        await PromoteAsync(2, immediate: false);
        Assert.Equal(2, await FailAsync(2, earlier));
        Assert.Equal(1, await FailAsync(2, DateTimeOffset.UtcNow));

        await PromoteAsync(2, immediate: false);
        await PromoteAsync(3, immediate: false);
        await training.ExecuteAsync("update promotions set promoted_by = 'gate' where version = 3");
        Assert.Equal(3, await FailAsync(2, earlier.AddSeconds(-1)));
        Assert.Equal(1, await FailAsync(2, DateTimeOffset.UtcNow));

        async Task PromoteAsync(int version, bool immediate) =>
            (await training.PostAsync($"{Model}/promote", new { version, immediate, reason = "newer" })).Dispose();

        async Task<int> FailAsync(int version, DateTimeOffset at)
        {
            await training.PublishAsync(new RolloutFailed
            {
                Model = "recommendation", Version = version, PreviousVersion = 1, Reason = "Worse.", FailedAt = at,
            });
            await training.ConsumedAsync();
            return await training.ChampionAsync();
        }
    }

    [Fact]
    public async Task An_invalid_promotion_or_rollback_is_rejected()
    {
        await using var training = await TrainingFixture.StartAsync(backends, ("Training:AutoPromote", "false"));
        await training.TrainAsync("popularity");
        using var client = training.Service.CreateClient("read");
        using var none = await client.GetAsync("/v1/models/recommendation/champion");
        Assert.Equal(HttpStatusCode.NotFound, none.StatusCode);

        await AssertRejectedAsync("promote", new { version = 9, reason = "x" }, HttpStatusCode.NotFound);
        await AssertRejectedAsync("promote", new { version = 1, reason = " " }, HttpStatusCode.BadRequest);
        await AssertRejectedAsync("rollback", new { reason = "x" }, HttpStatusCode.Conflict);
        (await training.PostAsync("/v1/models/recommendation/promote", new { version = 1, reason = "x" })).Dispose();
        await StoreVersionAsync(training, 2);
        await AssertRejectedAsync("promote", new { version = 1, reason = "x" }, HttpStatusCode.Conflict);
        await AssertRejectedAsync("rollback", new { reason = "x", toVersion = 2 }, HttpStatusCode.Conflict);
        Assert.Equal(1, await training.ChampionAsync());

        async Task AssertRejectedAsync(string path, object body, HttpStatusCode status)
        {
            using var response = await training.PostAsync($"/v1/models/recommendation/{path}", body);
            Assert.Equal(status, response.StatusCode);
        }
    }

    [Fact]
    public async Task A_damaged_artefact_is_neither_served_nor_promoted()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await PromoteVersionsAsync(training, count: 2);
        var file = training.ArtefactFile("recommendation", 1);
        var bytes = await File.ReadAllBytesAsync(file);
        await File.WriteAllBytesAsync(file, bytes[..^1]);
        using var client = training.Service.CreateClient("read");
        Assert.Equal(bytes, await client.GetByteArrayAsync("/v1/models/recommendation/versions/1/artefact"));

        await File.WriteAllBytesAsync(file, bytes[..^1]);
        await training.ExecuteAsync("update artefact_chunks set content = content || 'x'::bytea where version = 1");
        using var served = await client.GetAsync("/v1/models/recommendation/versions/1/artefact");
        Assert.Equal(HttpStatusCode.InternalServerError, served.StatusCode);
        Assert.Contains("damaged", await served.Content.ReadAsStringAsync());
        using var promoted = await training.PostAsync(
            "/v1/models/recommendation/promote", new { version = 1, reason = "x" });
        Assert.Equal(HttpStatusCode.Conflict, promoted.StatusCode);
        using var back = await training.PostAsync("/v1/models/recommendation/rollback", new { reason = "x" });
        Assert.Equal(HttpStatusCode.Conflict, back.StatusCode);
        Assert.Equal(2, await training.ChampionAsync());

        File.Delete(file);
        await training.ExecuteAsync("delete from artefact_chunks");
        using var missing = await client.GetAsync("/v1/models/recommendation/versions/1/artefact");
        Assert.Equal(HttpStatusCode.InternalServerError, missing.StatusCode);
    }

    [Fact]
    public async Task Segments_are_trained_from_orders_next_to_recommendations()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        training.Orders = PlantedTastes.ToBody(Enumerable.Range(0, 300).Select(order => JsonSerializer.Serialize(
            new
            {
                orderId = $"o{order}",
                customerId = $"c{order % 100}",
                at = PlantedTastes.Start.AddDays(order % 100 < 50 ? order % 7 : 200 + (order % 7)),
                amount = order % 100 < 50 ? 1_000 : 90_000,
                cancelled = false,
            },
            JsonSerializerOptions.Web)));

        var segments = await training.TrainAsync("segments", new { fewest = 2, most = 4, restarts = 3 });
        await training.TrainAsync("popularity");

        Assert.True(segments.GetProperty("metrics").GetProperty("silhouette").GetDouble() > 0.5);
        Assert.Equal(1, await training.ChampionAsync("segments"));
        Assert.Equal(1, await training.ChampionAsync());
        await training.ReceiveAsync<ModelPromoted>(promoted => promoted is { Model: "segments", Version: 1 });
    }

    [Fact]
    public async Task Purchases_are_learnt_from_orders_and_beat_the_latest_order()
    {
        await using var training = await TrainingFixture.StartAsync(backends);

        // Each customer orders at their own rate: one who orders once a season has not churned after a month.
        var random = new Random(2);
        training.Orders = PlantedTastes.ToBody(Enumerable.Range(0, 500).SelectMany(customer =>
        {
            var (pace, day) = (customer % 2 == 0 ? 6 : 60, random.Next(0, 60));
            return Enumerable.Range(0, 300 / pace).Select(order => JsonSerializer.Serialize(
                new
                {
                    orderId = $"o{customer}-{order}",
                    customerId = $"c{customer}",
                    at = PlantedTastes.Start.AddDays(day += random.Next(pace / 2, 3 * pace / 2)),
                    amount = 1_000,
                    cancelled = false,
                    lines = new[] { new { productId = "tea" } },
                },
                JsonSerializerOptions.Web));
        }));

        var purchases = await training.TrainAsync("purchases");

        Assert.InRange(purchases.GetProperty("metrics").GetProperty("auc").GetDouble(), 0.8, 1);
        Assert.Equal(1, await training.ChampionAsync("purchases"));
    }

    [Fact]
    public async Task The_tuned_options_of_a_blend_are_stored_and_reused_to_compare_it_with_another_trainer()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        var blend = await training.TrainAsync("blend", new { searchSeconds = 2 });
        Assert.NotEqual(0, blend.GetProperty("settled").GetProperty("blend").GetProperty("members").GetArrayLength());

        // It does not matter here whether so short a search beats its baselines. The status is 409 if it did.
        using var promoted = await training.PostAsync(
            "/v1/models/recommendation/promote", new { version = 1, reason = "to be compared with" });

        var other = await training.TrainAsync("item-knn");

        // The same data and split give exactly the same figures, which a new search might not.
        Assert.Equal(
            blend.GetProperty("metrics").GetProperty("ndcg@10").GetDouble(),
            other.GetProperty("championMetrics").GetProperty("ndcg@10").GetDouble());
    }

    [Fact]
    public async Task Live_quality_below_its_past_is_reported_and_starts_a_run()
    {
        await using var training = await TrainingFixture.StartAsync(backends, ("Training:RetrainPause", "00:00:00"));
        await training.TrainAsync("item-knn");
        var day = TimeSpan.FromDays(1);

        await training.PublishAsync(Measured(_now, 0.10));
        await WaitForOutcomesAsync(1);
        var bad = Guid.NewGuid();
        await training.PublishAsync(Measured(_now + day, 0.05), bad);
        await training.PublishAsync(Measured(_now + day, 0.05), bad);

        var heard = await training.ReceiveAsync<ModelQualityDegraded>(_ => true);
        Assert.Equal(("clickThroughRate", 0.05), (heard.Metric, heard.Value));
        Assert.Equal(0.08, heard.Expected, 12);
        await WaitForOutcomesAsync(2);
        await Eventually.ReadAsync(
            async () => (await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray()
                .Count(run => run.GetProperty("reason").GetString() == "degradation"),
            count => count == 1);
        Assert.Single(training.Received<ModelQualityDegraded>());

        Task WaitForOutcomesAsync(int count) => Eventually.BeTrueAsync(async () =>
            (await training.GetAsync("/v1/models/recommendation")).GetProperty("outcomes").GetArrayLength() == count);
    }

    private static async Task PromoteVersionsAsync(TrainingFixture training, int count)
    {
        foreach (var version in Enumerable.Range(1, count))
        {
            await StoreVersionAsync(training, version);
            using var response = await training.PostAsync(
                "/v1/models/recommendation/promote", new { version, reason = "newer" });
            response.EnsureSuccessStatusCode();
        }
    }

    // Promotions and rollbacks read only the checksum of a file, so they need no training process.
    private static Task StoreVersionAsync(TrainingFixture training, int version) => training.ExecuteAsync($$"""
        insert into models values ('recommendation', {{version}})
        on conflict (name) do update set last_version = excluded.last_version;
        with run as (
            insert into runs (run_id, trainer, model, reason, requested_by, options, state, queued_at)
            values (gen_random_uuid(), 'popularity', 'recommendation', '', '', '{}', 'succeeded', now()) returning *)
        insert into versions (model, version, trainer, run_id, seed, options, metric, metrics, baselines, passed_gate,
            verdict, data_set, artefact_file, artefact_bytes, artefact_sha256, trained_at)
        select model, {{version}}, trainer, run_id, 1, options, '', '{}', '{}', true, '',
            jsonb_build_object('source', '', 'rows', 1, 'checksum', '', 'from', now(), 'to', now()),
            'recommendation/{{version}}.bin', 4, encode(sha256('file'), 'hex'), now()
        from run;
        insert into artefact_chunks values ('recommendation', {{version}}, 0, 'file')
        """);

    private static ModelOutcomesMeasured Measured(DateTimeOffset from, double rate) => new()
    {
        Model = "recommendation",
        Version = 1,
        Metrics = new Dictionary<string, double> { ["clickThroughRate"] = rate },
        SampleSize = 50_000,
        From = from,
        To = from + TimeSpan.FromHours(20),
    };

    private static IEnumerable<int> Versions(JsonElement promotions) =>
        promotions.EnumerateArray().Select(one => one.GetProperty("version").GetInt32());
}
