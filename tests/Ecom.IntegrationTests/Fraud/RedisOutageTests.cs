using System.Text.Json.Nodes;
using Ecom.Api.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Payments are assessed while Redis is down, hangs or is full.</summary>
public sealed partial class RedisOutageTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private OwnRedis _redis = null!;
    private PooledVirtualHost _broker = null!;
    private ServiceHost _fraud = null!;
    private ServiceHost? _ingestion;
    private HttpClient _client = null!;
    private Dictionary<string, string?> _configuration = [];

    public async Task InitializeAsync()
    {
        _broker = await backends.BorrowVirtualHostAsync("fraud");
        _redis = await backends.StartOwnRedisAsync();
    }

    public async Task DisposeAsync()
    {
        _client.Dispose();
        await _fraud.DisposeAsync();
        await (_ingestion?.DisposeAsync() ?? ValueTask.CompletedTask);
        _broker.Dispose();
    }

    [Fact]
    public async Task Lists_and_rules_without_history_decide_and_the_payments_are_counted_once_later()
    {
        await StartAsync(
            ("Rules:first_use:When", "not (card_payments_30d >= 1)"),
            ("Rules:first_use:Weight", "0.1"),
            ("Rules:first_use:Text", "The card is new."));
        await PostAsync("/v1/lists", new { name = "stolen", entity = "card", action = "Block", description = "Lost." });
        await PostAsync("/v1/lists/stolen/entries", new { value = "stolen", reason = "Reported" });
        var change = await Get<ChangeLogStore>().ReadNewestAsync(default);
        await Eventually.BeTrueAsync(() => Get<CurrentRules>().Snapshot.Change >= change);
        Assert.Equal(["first_use", "order_from_abroad"], GetReasons(await AssessAsync("before")));
        await Eventually.BeTrueAsync(async () => (bool)await _redis.ExecuteAsync("EXISTS", "fraud:g1:position"));

        await StopRedisAsync();

        var during = await AssessAsync("during");
        Assert.Equal((true, "redis_unavailable"), ((bool)during["degraded"]!, GetCause(during)));
        Assert.Equal(["order_from_abroad"], GetReasons(during));
        Assert.Null(during["features"]!["card_payments_1h"]);
        var declined = await AssessAsync("during", succeeded: false);
        string[] unchanged = ["decision", "score", "reasons", "decidedAt", "degraded"];
        Assert.All(unchanged, field => Assert.True(JsonNode.DeepEquals(during[field], declined[field])));
        var blocked = await AssessAsync("listed", "stolen");
        Assert.Equal("Block", (string?)blocked["decision"]);
        Assert.NotNull(blocked["alertId"]);
        await _client.GetStringAsync("/health/ready?brief=true");
        Assert.Contains("\"redis_unavailable\"", await _client.GetStringAsync("/v1/decisions/verification"));
        Assert.Contains("ecom_fraud_cause=\"redis_unavailable\"", await _client.GetStringAsync("/metrics"));
        Assert.All((await Get<VerificationReader>().VerifyAsync("", 9, default)).Items, one => Assert.True(one.Same));
        Assert.Equal(
            ["before"], await Get<RecentDecisionReader>().ListNewestAsync(DateTimeOffset.UnixEpoch, 9, default));
        var message = new PendingPayment(FraudFixture.Payment("bus", "c", "d", DateTimeOffset.UtcNow), Arrival.Bus);
        await Assert.ThrowsAsync<RedisException>(() => Get<FraudEngine>().DecideTogetherAsync([message], default));

        await _redis.StartAsync();

        await WaitForCauseAsync(null);
        var retried = await AssessAsync("during");
        Assert.All(unchanged, field => Assert.True(JsonNode.DeepEquals(during[field], retried[field])));
        var after = (await AssessAsync("after"))["features"]!;
        Assert.Equal((2, 1), ((int)after["card_payments_1h"]!, (int)after["card_failures_1h"]!));
    }

    [Fact]
    public async Task Decisions_are_degraded_until_a_payment_that_a_full_Redis_rejected_is_counted()
    {
        await StartAsync();
        await _redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "1");

        Assert.Null(GetCause(await AssessAsync("rejected")));
        Assert.Equal("rebuilding", GetCause(await AssessAsync("next")));

        await _redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "0");
        await WaitForCauseAsync(null);
        Assert.Equal(2, (int)(await AssessAsync("after"))["features"]!["card_payments_1h"]!);
        Assert.Equal(1, (int)(await WaitForRescreeningAsync("next"))["features"]!["card_payments_1h"]!);

        await _redis.EvictAsync("volatile-lru");
        Assert.Equal("rebuilding", GetCause(await AssessAsync("evicted")));
    }

    [Fact]
    public async Task An_assessment_does_not_wait_for_a_Redis_that_hangs()
    {
        await StartAsync(("RedisTimeout", "00:00:00.100"));
        await Get<IConnectionMultiplexer>().GetDatabase().ExecuteAsync("CLIENT", "PAUSE", "600000");

        Assert.Equal("redis_unavailable", GetCause(await AssessAsync("during")));
        await _redis.KillAsync();
    }

    [Fact]
    public async Task Known_frauds_still_stop_payments_unless_their_label_was_corrected()
    {
        await StartAsync();
        (string Field, string Value, string Rule)[] identifiers =
        [
            ("cardFingerprint", "taken", "card"), ("customerId", "thief", "customer"), ("deviceId", "laptop", "device"),
            ("email", "thief@example.com", "mailbox"), ("phone", "+44 20 7946 0123", "phone"),
            ("shippingAddress", "1 High Street, York YO1 7HH", "address"),
        ];
        await PayAsync("fraud", identifiers);
        await StopRedisAsync();
        await PostAsync("/v1/labels", new { paymentId = "fraud", fraud = true });

        await Assert.AllAsync(identifiers, async identifier =>
        {
            var next = await PayAsync(identifier.Rule, identifier);
            Assert.Equal(("Review", "redis_unavailable"), ((string?)next["decision"], GetCause(next)));
            Assert.Contains($"{(identifier.Rule == "card" ? "card" : "buyer")}_fraud_history", GetReasons(next));
            Assert.Equal(1, (int)next["features"]![$"{identifier.Rule}_known_frauds"]!);
        });
        Assert.Equal("Allow", (string?)(await AssessAsync("stranger"))["decision"]);
        Assert.All((await Get<VerificationReader>().VerifyAsync("", 9, default)).Items, one => Assert.True(one.Same));

        await PostAsync("/v1/labels", new { paymentId = "fraud", fraud = false, reason = "A mistake" });
        Assert.Equal("Allow", (string?)(await PayAsync("cleared", identifiers))["decision"]);

        Task<JsonNode> PayAsync(string id, params (string Field, string Value, string Rule)[] fields) => PostAsync(
            "/v1/assess",
            new Dictionary<string, object>(fields.ToDictionary(one => one.Field, object (one) => one.Value))
            {
                ["paymentId"] = id,
                ["amount"] = 9_000,
                ["currency"] = "GBP",
            });
    }

    private static string? GetCause(JsonNode decision) => (string?)decision["degradedBecause"];

    private static IEnumerable<string?> GetReasons(JsonNode decision) =>
        decision["reasons"]!.AsArray().Select(reason => (string?)reason!["code"]);

    private async Task StartAsync(params (string Name, string Value)[] settings)
    {
        var configuration = settings.ToDictionary(one => $"Fraud:{one.Name}", string? (one) => one.Value);
        configuration["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString;
        configuration["ConnectionStrings:Redis"] = _redis.Configuration + ",syncTimeout=1000,asyncTimeout=10000";
        configuration["ConnectionStrings:RabbitMq"] = _broker.Address.ToString();
        configuration["Services:Ingestion"] = _ingestion?.Address.ToString();
        _configuration = configuration;
        await StartHostAsync();
    }

    private async Task StartHostAsync()
    {
        _fraud = await ServiceHost.StartAsync(builder => builder.AddFraud(), app => app.MapFraud(), _configuration);
        _client = _fraud.CreateClient(Scopes.Admin);
        await _client.GetStringAsync("/health/ready?brief=true");
    }

    private async Task StopRedisAsync()
    {
        await _redis.StopAsync();
        await Eventually.BeTrueAsync(() => !Get<IConnectionMultiplexer>().IsConnected);
    }

    private Task<JsonNode> WaitForCauseAsync(string? cause) => Eventually.ReadAsync(
        () => AssessAsync($"probe-{Guid.NewGuid()}", "probe"), decision => GetCause(decision) == cause);

    private Task<JsonNode> AssessAsync(string paymentId, string card = "usual", bool? succeeded = null) =>
        PostAsync("/v1/assess", new
        {
            paymentId,
            amount = 500,
            currency = "GBP",
            cardFingerprint = card,
            cardCountry = "FR",
            ipCountry = "GB",
            succeeded,
        });

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _client.PostAsJsonAsync(path, body);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonNode.Parse(text is "" ? "{}" : text)!;
    }

    private T Get<T>()
        where T : notnull => _fraud.Services.GetRequiredService<T>();
}
