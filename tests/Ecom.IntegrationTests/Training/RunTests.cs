using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Ecom.Contracts.Features;
using Ecom.Contracts.Models;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Training;

public sealed class RunTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly DateTimeOffset _now = new(2026, 4, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_request_repeated_by_api_and_bus_starts_one_run()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        var run = Guid.NewGuid();
        var wish = new TrainModel { RunId = run, Trainer = "popularity", Reason = "schedule", RequestedAt = _now };
        var messageId = Guid.NewGuid();

        await training.PublishAsync(wish, messageId);
        await Eventually.BeTrueAsync(async () =>
            (await training.GetAsync("/v1/runs")).GetProperty("runs").GetArrayLength() == 1);
        await training.PublishAsync(wish, messageId);
        await training.PublishAsync(wish);
        using var again = await training.PostAsync("/v1/runs", new { trainer = "popularity", runId = run });

        Assert.Equal(HttpStatusCode.OK, again.StatusCode);
        await training.WaitForAsync(run, "succeeded");
        await training.TrainAsync("item-knn");
        var runs = (await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray().ToArray();
        Assert.Equal(2, runs.Length);
        Assert.Equal("schedule", runs[1].GetProperty("reason").GetString());
        await training.ReceiveAsync<ModelTrained>(trained => trained.RunId == run);
        Assert.Single(training.Received<ModelTrained>(), trained => trained.RunId == run);
    }

    [Fact]
    public async Task Cancel_kills_the_child_process()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        training.Interactions = null;
        var run = await training.StartRunAsync("als");
        await Eventually.BeTrueAsync(
            () => Task.FromResult(FindChild(run) is not null && training.KeySeen is not null));
        Assert.Equal(ServiceHost.GetKey("admin"), training.KeySeen);

        using var cancelled = await training.PostAsync($"/v1/runs/{run}/cancel", new { });

        Assert.Equal(HttpStatusCode.OK, cancelled.StatusCode);
        await training.WaitForAsync(run, "cancelled");
        Assert.Null(FindChild(run));
        await Eventually.BeTrueAsync(() => Task.FromResult(!training.HasWorkLeft()));
        using var again = await training.PostAsync($"/v1/runs/{run}/cancel", new { });
        Assert.Equal(HttpStatusCode.OK, again.StatusCode);
    }

    [Fact]
    public async Task All_threads_of_a_run_have_low_priority_and_the_service_does_not()
    {
        const string OwnGroup = "/proc/self/autogroup";
        var before = File.Exists(OwnGroup) ? await File.ReadAllTextAsync(OwnGroup) : null;
        await using var training = await TrainingFixture.StartAsync(backends, ("Training:LowPriority", "true"));
        training.Interactions = null;

        var run = await training.StartRunAsync("als");

        await Eventually.BeTrueAsync(() => Task.FromResult(training.KeySeen is not null));
        using var child = Process.GetProcessById(FindChild(run)!.Value);
        Assert.All(child.Threads.Cast<ProcessThread>(), thread => Assert.InRange(thread.CurrentPriority, 10, 19));
        if (before is not null)
        {
            Assert.EndsWith("nice 10\n", await File.ReadAllTextAsync($"/proc/{child.Id}/autogroup"));
            Assert.Equal(before, await File.ReadAllTextAsync(OwnGroup));
        }
    }

    [Fact]
    public async Task A_queued_run_is_cancelled_immediately_and_an_ended_one_cannot_be()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        training.Interactions = null;
        var first = await training.StartRunAsync("popularity");
        var second = await training.StartRunAsync("item-knn");
        using var cancelled = await training.PostAsync($"/v1/runs/{second}/cancel", new { });
        var response = await cancelled.Content.ReadFromJsonAsync<JsonElement>();
        Assert.Equal("cancelled", response.GetProperty("state").GetString());
        (await training.PostAsync($"/v1/runs/{first}/cancel", new { })).Dispose();
        await training.WaitForAsync(first, "cancelled");

        training.Interactions = [];
        var third = await training.StartRunAsync("popularity");
        await training.WaitForAsync(third, "failed");
        using var late = await training.PostAsync($"/v1/runs/{third}/cancel", new { });
        Assert.Equal(HttpStatusCode.Conflict, late.StatusCode);
    }

    [Theory]
    [InlineData(256, "running")]
    [InlineData(1_048_576, "queued")]
    public async Task A_long_run_blocks_its_own_model_and_others_only_if_memory_is_short(int megabytes, string state)
    {
        await using var training = await TrainingFixture.StartAsync(
            backends, ("Training:MemoryLimitMegabytes", $"{megabytes}"), ("Training:PollInterval", "00:00:00.05"));
        training.Interactions = null;
        var first = await training.StartRunAsync("popularity");
        var sameModel = await training.StartRunAsync("item-knn");
        var otherModel = await training.StartRunAsync("ratings");

        await Eventually.BeTrueAsync(
            () => Task.FromResult(FindChild(first) is not null && training.KeySeen is not null));

        await training.WaitForAsync(otherModel, state);
        Assert.Equal("queued", (await training.GetAsync($"/v1/runs/{sameModel}")).GetProperty("state").GetString());
        Assert.Equal(1, (await training.GetAsync($"/v1/runs/{first}")).GetProperty("attempt").GetInt32());
    }

    [Fact]
    public async Task A_dead_owners_run_is_taken_over_when_its_lease_expires()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        var run = Guid.NewGuid();
        await training.ExecuteAsync($"""
            insert into models (name) values ('recommendation');
            insert into leases (name, owner, expires_at)
            values ('train:recommendation', 'dead', 'infinity')
            on conflict (name) do update set owner = 'dead', expires_at = 'infinity';
            insert into runs (
                run_id, trainer, model, reason, requested_by, options, state, owner, attempt, queued_at, started_at)
            values (
                '{run}', 'item-knn', 'recommendation', 'manual', 'test', '{"{}"}', 'running', 'dead', 1, now(),
                now())
            """);

        // The queue skips it to reach a later run, which fails because there are no orders.
        await training.WaitForAsync(await training.StartRunAsync("segments"), "failed");
        Assert.Equal("dead", (await training.GetAsync($"/v1/runs/{run}")).GetProperty("owner").GetString());
        await training.ExecuteAsync("update leases set expires_at = now() where owner = 'dead'");
        var ended = await training.WaitForAsync(run, "succeeded");
        Assert.Equal(2, ended.GetProperty("attempt").GetInt32());
    }

    [Fact]
    public async Task A_run_whose_owners_keep_dying_fails()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        var run = Guid.NewGuid();
        await training.ExecuteAsync($"""
            insert into models (name) values ('recommendation');
            insert into runs (
                run_id, trainer, model, reason, requested_by, options, state, owner, attempt, queued_at, started_at)
            values (
                '{run}', 'popularity', 'recommendation', 'manual', 'test', '{"{}"}', 'running', 'dead', 3, now(),
                now())
            """);
        var ended = await training.WaitForAsync(run, "failed");
        Assert.Contains("each time the replica died", ended.GetProperty("error").GetString());
    }

    [Fact]
    public async Task A_stopping_replica_hands_over_its_run_and_ends_its_child_process()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        training.Interactions = null;
        var run = await training.StartRunAsync("popularity");
        await Eventually.BeTrueAsync(() => Task.FromResult(FindChild(run) is not null));
        var child = FindChild(run);

        var second = await training.AddReplicaAsync();
        training.Interactions = PlantedTastes.ToBody(PlantedTastes.Lines());
        await training.Service.DisposeAsync();

        Assert.NotEqual(child, FindChild(run));
        using var client = second.CreateClient("read");
        var ended = await Eventually.ReadAsync(
            () => client.GetFromJsonAsync<JsonElement>($"/v1/runs/{run}"),
            response => response.GetProperty("state").GetString() == "succeeded");
        Assert.Equal(1, ended.GetProperty("attempt").GetInt32());
    }

    [Fact]
    public async Task A_run_that_takes_too_long_is_killed_and_says_so()
    {
        await using var training = await TrainingFixture.StartAsync(backends, ("Training:RunTimeout", "00:00:02"));
        training.Interactions = null;
        var run = await training.StartRunAsync("popularity");
        var ended = await training.WaitForAsync(run, "failed");
        Assert.Contains("took longer than", ended.GetProperty("error").GetString());
        Assert.Null(FindChild(run));
    }

    [Fact]
    public async Task Insufficient_data_fails_the_run_with_the_reason()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        training.Interactions = PlantedTastes.ToBody(PlantedTastes.Lines().Take(10));
        var few = await training.WaitForAsync(await training.StartRunAsync("als"), "failed");
        Assert.Contains("Only 10 interactions", few.GetProperty("error").GetString());

        await using var alone = await TrainingFixture.StartAsync(
            backends, ("Services:FeatureStore", AbsentService.Address));
        var unavailable = await alone.WaitForAsync(await alone.StartRunAsync("als"), "failed");
        Assert.Contains("feature store cannot be reached", unavailable.GetProperty("error").GetString());
        Assert.Equal(JsonValueKind.Array, (await alone.GetAsync("/v1/models")).ValueKind);
    }

    [Fact]
    public async Task A_bad_request_starts_nothing()
    {
        (string Body, string? Scope, HttpStatusCode Status, string Says)[] cases =
        [
            ("""{"trainer":"magic"}""", "ops", HttpStatusCode.BadRequest, "trainer"),
            ("""{}""", "ops", HttpStatusCode.BadRequest, "trainer"),
            ("""{"trainer":"als","options":{"factors":0}}""", "ops", HttpStatusCode.BadRequest, "options.factors"),
            ("""{"trainer":"als","options":{"sead":1}}""", "ops", HttpStatusCode.BadRequest, "sead"),
            ("""{"trainer":""", "ops", HttpStatusCode.BadRequest, ""),
            ("""{"trainer":"als"}""", "read", HttpStatusCode.Forbidden, ""),
            ("""{"trainer":"als"}""", null, HttpStatusCode.Unauthorized, ""),
        ];
        await using var training = await TrainingFixture.StartAsync(backends);
        foreach (var (body, scope, status, expectedText) in cases)
        {
            using var client = training.Service.CreateClient(scope);
            using var content = new StringContent(body, System.Text.Encoding.UTF8, "application/json");
            using var response = await client.PostAsync("/v1/runs", content);
            Assert.Equal((body, status), (body, response.StatusCode));
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
            Assert.Contains(expectedText, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
            Assert.Empty((await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray());
        }
    }

    [Fact]
    public async Task Runs_are_listed_by_state_and_page()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.ExecuteAsync("""
            insert into models (name) values ('recommendation');
            insert into runs (run_id, trainer, model, reason, requested_by, options, state, queued_at)
            select gen_random_uuid(), trainer, 'recommendation', 'manual', 'test', '{}', 'failed', clock_timestamp()
            from unnest(array['popularity', 'als', 'popularity']) trainer
            """);

        var first = await training.GetAsync("/v1/runs?state=failed&limit=2");
        Assert.Equal(2, first.GetProperty("runs").GetArrayLength());
        var rest = await training.GetAsync($"/v1/runs?limit=2&cursor={first.GetProperty("next").GetString()}");
        Assert.Equal(1, rest.GetProperty("runs").GetArrayLength());
        Assert.Equal(JsonValueKind.Null, rest.GetProperty("next").ValueKind);
        Assert.Equal(1, (await training.GetAsync("/v1/runs?trainer=als")).GetProperty("runs").GetArrayLength());
        Assert.Equal(0, (await training.GetAsync("/v1/runs?state=queued")).GetProperty("runs").GetArrayLength());
    }

    [Theory]
    [InlineData("Training:RetrainAfter:recommendation", "00:00:02", "schedule")]
    [InlineData("Training:RetrainAtNewRows:recommendation", "1600", "volume")]
    public async Task A_champion_is_trained_again_when_it_is_old_or_the_data_have_grown(
        string setting, string value, string reason)
    {
        await using var training = await TrainingFixture.StartAsync(
            backends,
            (setting, value),
            ("Training:RetrainCheckInterval", "00:00:00.5"),
            ("Training:RetrainPause", "00:00:00"));
        await training.TrainAsync("popularity");

        var run = await Eventually.ReadAsync(
            async () => (await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray().First(),
            newest => newest.GetProperty("reason").GetString() == reason);

        Assert.Equal("popularity", run.GetProperty("trainer").GetString());
    }

    [Fact]
    public async Task Without_enough_new_rows_nothing_is_retrained()
    {
        await using var training = await TrainingFixture.StartAsync(
            backends,
            ("Training:RetrainAtNewRows:recommendation", "1601"),
            ("Training:RetrainCheckInterval", "00:00:00.1"),
            ("Training:RetrainPause", "00:00:00"));
        await training.TrainAsync("popularity");

        await JobCycle.RunAsync<RetrainJob>(training.Service);

        Assert.Equal(1, (await training.GetAsync("/v1/runs")).GetProperty("runs").GetArrayLength());
    }

    [Fact]
    public async Task An_experiment_does_not_reset_the_age_of_the_champion()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.TrainAsync("popularity");
        await training.TrainAsync("item-knn");
        await training.ExecuteAsync("update aliases set version = 1 where alias = 'champion'");
        await training.ExecuteAsync(
            "update versions set trained_at = '2090-01-01', "
            + "data_set = jsonb_set(data_set, '{to}', '\"2090-01-01T00:00:00Z\"') where version = 2");

        var served = await training.Service.Services.GetRequiredService<RetrainingStore>().ListServedAsync(default);

        var champion = served.Single(model => model.Model == "recommendation");
        Assert.DoesNotContain("2090", champion.NewestDataSet);
        Assert.NotEqual(2090, champion.RefreshedAt.Year);
    }

    [Fact]
    public async Task Drift_retrains_with_the_configuration_of_the_champion_unless_it_was_just_trained()
    {
        await using var training = await TrainingFixture.StartAsync(backends);
        await training.TrainAsync("item-knn", new { neighbours = 7 });
        var drift = new FeatureDriftDetected
        {
            Feature = "customer_orders_30d",
            Statistic = "psi",
            Value = 0.4,
            Threshold = 0.2,
            SampleSize = 1_000,
            DetectedAt = _now,
        };

        await training.PublishAsync(drift);
        await training.ConsumedAsync();
        Assert.Equal(1, (await training.GetAsync("/v1/runs")).GetProperty("runs").GetArrayLength());

        await training.ExecuteAsync("update runs set queued_at = queued_at - interval '2 hours'");
        await Task.WhenAll(training.PublishAsync(drift), training.PublishAsync(drift));
        await training.ConsumedAsync();
        var runs = await Eventually.ReadAsync(
            () => training.GetAsync("/v1/runs"), response => response.GetProperty("runs").GetArrayLength() == 2);
        var newest = runs.GetProperty("runs")[0];
        Assert.Equal("drift", newest.GetProperty("reason").GetString());
        Assert.Equal(7, newest.GetProperty("options").GetProperty("neighbours").GetInt32());
    }

    // The command line names the run; there is no need to trust a recorded process id.
    private static int? FindChild(Guid run)
    {
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            try
            {
                if (int.TryParse(Path.GetFileName(folder), out var id)
                    && File.ReadAllText(Path.Combine(folder, "cmdline")).Contains($"{run}", StringComparison.Ordinal))
                {
                    return id;
                }
            }
            catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
            {
            }
        }

        return null;
    }
}
