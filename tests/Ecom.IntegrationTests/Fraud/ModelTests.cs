using System.Net;
using System.Text.Json;
using Dapper;
using Ecom.Algorithms.Fraud;
using Ecom.Api.Fraud;
using Ecom.Contracts;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Models;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests the model in the service. The tests run in sequence, and each promotes its own versions.</summary>
public sealed partial class ModelTests(ModelFixture fixture) : IClassFixture<ModelFixture>
{
    private const long Suspicious = 20_000;
    private const long Harmless = 5_000;

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow();
    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);

    [Fact]
    public async Task A_promoted_version_decides_with_the_rules_on_every_replica_and_is_verifiable()
    {
        await ServeAsync(101, Model());
        var suspicious = await DecideAsync("decides-1", Suspicious);
        var harmless = await DecideAsync("decides-2", Harmless, fixture.Second);

        Assert.Equal((FraudDecision.Block, FraudDecision.Allow), (suspicious.Action, harmless.Action));
        Assert.Equal(101, suspicious.Prediction!.Version);
        Assert.Equal(0.99, suspicious.Score, 6);
        Assert.Equal("model:amount", suspicious.Reasons[0].Code);
        Assert.Empty(harmless.Reasons);
        var heard = await fixture.ReceiveAsync<PaymentScored>(scored => scored.PaymentId == "decides-1");
        Assert.Equal(101, heard.ModelVersion);
        Assert.Equal(suspicious.Reasons, heard.Reasons);
        Assert.NotNull(suspicious.AlertId);

        // Rescoring gives the same result, and a change to one value of the vector is detected.
        Assert.True(await IsSameAsync("decides-1"));
        var changed = new Dictionary<string, double?>(suspicious.Vector) { ["amount"] = 10_001 };
        await StoredVectors.ReplaceAsync(fixture.First.Services, "decides-1", changed);
        Assert.False(await IsSameAsync("decides-1"));
    }

    [Fact]
    public async Task An_unusual_amount_is_named_once_and_the_decision_stores_all_its_inputs()
    {
        string[] names = ["amount_over_customer_habit", "customer_payments_1d", "amount"];
        await ServeAsync(151, PlantedFraudModel.Create(4, 0.99, 0.001, _now.AddDays(-10), names: names));
        for (var days = 23; days > 20; days--)
        {
            await DecideAsync($"usual-{days}", 2_000, at: _now.AddDays(-days), customer: "usual");
        }

        var decision = await DecideAsync("unusual-1", Suspicious, customer: "usual");

        Assert.Equal(["model:score", "amount_unusual"], decision.Reasons.Select(one => one.Code));
        Assert.True(await IsSameAsync("unusual-1"));
        var heard = await fixture.ReceiveAsync<PaymentScored>(scored => scored.PaymentId == "unusual-1");
        Assert.Equal(decision.Reasons, heard.Reasons);
        var response = await _client.GetFromJsonAsync<JsonElement>("/v1/decisions/unusual-1");
        var alert = await _client.GetFromJsonAsync<JsonElement>($"/v1/alerts/{decision.AlertId}");
        Assert.All([response, alert.GetProperty("raised")], one => Assert.Equal(
            heard.Reasons, one.GetProperty("reasons").Deserialize<FraudReason[]>(JsonSerializerOptions.Web)));
    }

    [Fact]
    public async Task Late_results_use_the_first_model_and_publish_no_second_score()
    {
        await ServeAsync(161, PlantedFraudModel.Create(10_000, 0.2, 0.001, _now.AddDays(-10)));
        var first = await DecideAsync("late-result-1", Suspicious);
        await ServeAsync(162, Model());
        var engine = fixture.Second.Services.GetRequiredService<FraudEngine>();

        var held = await engine.ReviseAsync(first.PaymentId, new() { CvcResult = "match" }, Arrival.Bus, default);
        var released = await engine.ReviseAsync(
            first.PaymentId, new() { ThreeDsResult = "authenticated" }, Arrival.Request, default);

        Assert.Equal((FraudDecision.Review, "model", first.Risk), (held!.Action, held.Risk!.Source, held.Risk));
        Assert.Equal((FraudDecision.Allow, true), (released!.Action, released.Risk!.LiabilityShift));
        Assert.True(await IsSameAsync(first.PaymentId));
        var only = await fixture.ReceiveAsync<PaymentScored>(scored => scored.PaymentId == first.PaymentId);
        Assert.Equal((FraudDecision.Review, 161), (only.Decision, only.ModelVersion));
    }

    [Fact]
    public async Task A_challenger_is_scored_and_has_no_effect()
    {
        await ServeAsync(201, Model());
        await fixture.TrainAsync(202, Model(from: 4_000));
        await Eventually.BeTrueAsync(async () => await ScalarAsync(
            "select count(*) from model_roles where role = 'challenger' and version = 202") == 1);
        await Eventually.BeTrueAsync(() => Task.FromResult(
            fixture.First.Services.GetRequiredService<CurrentModels>().Snapshot.Challenger?.Version == 202));

        var decision = await DecideAsync("challenged-1", Harmless);

        Assert.Equal((FraudDecision.Allow, 201), (decision.Action, decision.Prediction!.Version));
        Assert.Equal((FraudDecision.Block, 202), (decision.Challenger!.Decision, decision.Challenger.Version));
        Assert.Equal(decision.Challenger with { Anomaly = null }, (await FindAsync("challenged-1")).Challenger);
        var models = await _client.GetFromJsonAsync<JsonElement>("/v1/models");
        Assert.Equal(201, models.GetProperty("champion").GetProperty("version").GetInt32());
        Assert.Equal(201, models.GetProperty("serving").GetInt32());
        Assert.Equal(202, models.GetProperty("challenger").GetProperty("version").GetInt32());
        Assert.Equal(1, models.GetProperty("challenge").GetProperty("asked").GetInt32());
        Assert.Equal(1, models.GetProperty("challenge").GetProperty("block").GetInt32());
        Assert.Equal(1, models.GetProperty("challenge").GetProperty("differing").GetInt32());

        // Once promoted, it is no longer the challenger.
        await ServeAsync(202, Model(from: 4_000));
        Assert.Equal(0, await ScalarAsync("select count(*) from model_roles where role = 'challenger'"));
    }

    [Fact]
    public async Task An_older_promotion_that_comes_late_changes_nothing()
    {
        await ServeAsync(302, Model());
        await fixture.PromoteAsync(301, Model(), _now.AddDays(-1));
        await Eventually.BeTrueAsync(async () =>
            await ScalarAsync("select count(*) from models where version = 301") == 1);

        Assert.Equal(302, await ScalarAsync("select version from model_roles where role = 'champion'"));
    }

    [Fact]
    public async Task After_a_manual_suspension_the_rules_decide_alone_and_report_it()
    {
        await ServeAsync(401, Model());
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync("suspend", 401, null));
        Assert.Equal(HttpStatusCode.Conflict, await PostAsync("suspend", 1, "Wrong version."));
        Assert.Equal(HttpStatusCode.Conflict, await PostAsync("resume", 401, "It serves."));
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync("suspend", 401, "Too many false alarms."));
        await FallbackAsync("Too many false alarms.");

        var models = await _client.GetFromJsonAsync<JsonElement>("/v1/models");
        Assert.Equal(401, models.GetProperty("champion").GetProperty("version").GetInt32());
        Assert.Equal(JsonValueKind.Null, models.GetProperty("serving").ValueKind);
        var decision = await DecideAsync("suspended-1", Suspicious, fixture.Second);

        Assert.Equal((FraudDecision.Allow, null), (decision.Action, decision.Prediction));
        Assert.Equal("Too many false alarms.", decision.Fallback);
        var heard = await fixture.ReceiveAsync<PaymentScored>(scored => scored.PaymentId == "suspended-1");
        Assert.Equal("Too many false alarms.", heard.Fallback);
        Assert.True(await IsSameAsync("suspended-1"));
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync("resume", 401, "Looked at it."));
        await FallbackAsync(null);
        Assert.Equal(FraudDecision.Block, (await DecideAsync("suspended-2", Suspicious)).Action);
    }

    [Fact]
    public async Task When_an_input_is_broken_the_guard_suspends_the_model_and_requests_training()
    {
        await ServeAsync(501, DeviceModel());
        for (var i = 0; i < 60; i++)
        {
            await DecideWithoutDeviceAsync($"drift-{i}");
        }

        await Eventually.BeTrueAsync(() => Task.FromResult(Models(fixture.First).Fallback is not null));
        var fallback = Models(fixture.First).Fallback!;
        Assert.Contains(DeviceFeature, fallback, StringComparison.Ordinal);
        Assert.Equal(fallback, (await DecideAsync("drift-rules", Suspicious)).Fallback);
        var trainRequest = await fixture.ReceiveAsync<TrainModel>(request => request.RequestedAt >= _now);
        Assert.True(trainRequest.Retrain);
        Assert.Equal(("fraud-trees", "drift"), (trainRequest.Trainer, trainRequest.Reason));
        Assert.Equal(1, await ScalarAsync(
            $"select count(*) from model_changes where version = 501 and made_by = '{ModelStore.Guard}'"));

        // A manual decision overrides the guard in both directions.
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync("suspend", 501, "Not before Monday."));
        await FallbackAsync("Not before Monday.");
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync("resume", 501, "The change is meant."));
        await FallbackAsync(null);
        await JobCycle.RunAsync<ModelJob>(fixture.First, fixture.Second);
        await JobCycle.RunAsync<CurrentModels>(fixture.First);
        Assert.Null(Models(fixture.First).Fallback);
    }

    [Fact]
    public async Task A_version_that_the_guard_suspended_resumes_when_the_drift_ends()
    {
        await ServeAsync(551, DeviceModel());
        for (var i = 0; i < 60; i++)
        {
            await DecideWithoutDeviceAsync($"drift-again-{i}");
        }

        await Eventually.BeTrueAsync(() => Task.FromResult(Models(fixture.First).Fallback is not null));
        for (var i = 0; i < 110; i++)
        {
            await DecideAsync($"drift-back-{i}", Harmless);
        }

        await FallbackAsync(null);
        Assert.Equal(FraudDecision.Block, (await DecideWithoutDeviceAsync("drift-trusted")).Action);
    }

    [Fact]
    public async Task A_model_whose_file_is_lost_leaves_the_previous_one_in_service()
    {
        await ServeAsync(601, Model());
        await fixture.PromoteAsync(602, model: null, TimeProvider.System.GetUtcNow());
        await Eventually.BeTrueAsync(async () => await ScalarAsync(
            "select version from model_roles where role = 'champion'") == 602);
        await JobCycle.RunAsync<CurrentModels>(fixture.First);

        Assert.Equal(601, (await DecideAsync("lost-1", Suspicious)).Prediction!.Version);

        // A suspended version stays suspended until its successor is loaded.
        await ServeAsync(603, Model());
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync("suspend", 603, "Wrong."));
        await FallbackAsync("Wrong.");
        await fixture.PromoteAsync(604, model: null, TimeProvider.System.GetUtcNow());
        await Eventually.BeTrueAsync(async () => await ScalarAsync(
            "select version from model_roles where role = 'champion'") == 604);
        await JobCycle.RunAsync<CurrentModels>(fixture.First);
        Assert.Equal("Wrong.", (await DecideAsync("lost-2", Suspicious)).Fallback);
        var models = await _client.GetFromJsonAsync<JsonElement>("/v1/models");
        Assert.Equal(JsonValueKind.Null, models.GetProperty("champion").GetProperty("learntTo").ValueKind);
    }

    [Fact]
    public async Task Two_versions_of_one_file_are_distinguished()
    {
        await ServeAsync(651, Model());
        await ServeAsync(652, Model());

        Assert.Equal(652, (await DecideAsync("twin-1", Suspicious)).Prediction!.Version);
    }

    [Fact]
    public async Task Scores_are_evaluated_against_labels_and_reported_to_training()
    {
        await ServeAsync(701, Model());
        var at = _now.AddDays(-4);
        for (var i = 0; i < 10; i++)
        {
            await DecideAsync($"judged-{i}", i < 3 ? 15_000 : Harmless, at: at.AddMinutes(i));
        }

        // Two of the three were fraud, as was one payment that was not flagged.
        var labels = fixture.First.Services.GetRequiredService<LabelStore>();
        for (var i = 0; i < 10; i++)
        {
            await labels.RecordAsync(
                new NewLabel(Guid.NewGuid(), $"judged-{i}", i is 0 or 1 or 9, "analyst", null, at.AddDays(1)),
                CancellationToken.None);
        }

        // A late dispute overrides the genuine label that was inferred in the meantime.
        await labels.RecordAsync(
            new NewLabel(Guid.NewGuid(), "judged-0", false, "maturity", null, at.AddDays(2)), CancellationToken.None);
        await ExecuteAsync("delete from model_outcomes");
        await fixture.First.Services.GetRequiredService<QualityStore>().MeasureAsync(_now, CancellationToken.None);
        await fixture.First.Services.GetRequiredService<QualityStore>().MeasureAsync(_now, CancellationToken.None);

        var heard = await fixture.ReceiveAsync<ModelOutcomesMeasured>(measured => measured.Version == 701);
        Assert.Equal(("fraud", 10, 3), (heard.Model, heard.SampleSize, heard.Metrics["frauds"]));
        Assert.Equal(
            ((2 * (0.99 - 1) * (0.99 - 1)) + (0.99 * 0.99) + ((0.001 - 1) * (0.001 - 1)) + (6 * 0.001 * 0.001)) / 10,
            heard.Metrics["brier"],
            6);
        var outcomes = (await _client.GetFromJsonAsync<JsonElement>("/v1/models")).GetProperty("outcomes");
        Assert.Contains(outcomes.EnumerateArray(), row => row.GetProperty("version").GetInt32() == 701);
    }

    [Fact]
    public async Task The_model_is_not_used_without_the_history()
    {
        await ServeAsync(851, Model());
        var redis = fixture.First.Services.GetRequiredService<IConnectionMultiplexer>().GetDatabase();

        // Redis rejects the read, because the key has the wrong type.
        await redis.StringSetAsync("fraud:g1:{device:d-blind}", "text");
        var decision = await fixture.First.Services.GetRequiredService<FraudEngine>().PreviewAsync(
            FraudFixture.Payment("blind", "c-blind", "d-blind", _now), default);

        Assert.Equal((null, "Redis was unavailable."), (decision.Prediction, decision.Fallback));
    }

    [Fact]
    public async Task Rules_can_reference_the_model_output()
    {
        await ServeAsync(801, Model());
        await DecideAsync("named-1", Harmless);
        var explained = await _client.PostAsJsonAsync("/v1/rules/explain", new
        {
            when = "model_score < 0.5 and model_anomaly >= 0",
            paymentId = "named-1",
        });

        Assert.True((await explained.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("holds").GetBoolean());
    }

    // By default, the model is trained on amounts between 4,500 and 5,500, all of them harmless.
    private FraudModel Model(float from = 10_000) => PlantedFraudModel.Create(from, 0.99, 0.001, _now.AddDays(-10));

    private static ModelsSnapshot Models(ServiceHost host) =>
        host.Services.GetRequiredService<CurrentModels>().Snapshot;

    private async Task ServeAsync(int version, FraudModel model)
    {
        await fixture.PromoteAsync(version, model, TimeProvider.System.GetUtcNow());
        await Eventually.BeTrueAsync(() => Task.FromResult(
            Models(fixture.First).Champion?.Version == version && Models(fixture.Second).Champion?.Version == version
            && Models(fixture.First).Fallback is null && Models(fixture.Second).Fallback is null));
    }

    private Task FallbackAsync(string? expected) => Eventually.BeTrueAsync(() => Task.FromResult(
        Models(fixture.First).Fallback == expected && Models(fixture.Second).Fallback == expected));

    private Task<Decision> DecideAsync(
        string id, long amount, ServiceHost? host = null, DateTimeOffset? at = null, string? customer = null) =>
        (host ?? fixture.First).Services.GetRequiredService<FraudEngine>().DecideAsync(
            FraudFixture.Payment(
                id, $"c-{customer ?? id}", $"d-{customer ?? id}", at ?? TimeProvider.System.GetUtcNow()) with
            {
                Amount = new Money
                {
                    Amount = amount,
                    Currency = "GBP",
                    BaseAmount = amount,
                    BaseCurrency = "GBP",
                },
            },
            Arrival.Request,
            CancellationToken.None);

    private async Task<Decision> FindAsync(string id) => (await fixture.Second.Services
        .GetRequiredService<DecisionStore>().FindAsync(id, CancellationToken.None))!;

    private async Task<bool?> IsSameAsync(string id)
    {
        // A cursor just before the id.
        var page = await fixture.Second.Services.GetRequiredService<VerificationReader>()
            .VerifyAsync(id[..^1], 1_000, CancellationToken.None);
        return page.Items.Single(item => item.PaymentId == id).Same;
    }

    private async Task<HttpStatusCode> PostAsync(string verb, int version, string? reason)
    {
        using var response = await _client.PostAsJsonAsync($"/v1/models/{verb}", new { version, reason });
        return response.StatusCode;
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        await connection.ExecuteAsync(sql);
    }

    private async Task<long> ScalarAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.QuerySingleAsync<long>(sql);
    }
}
