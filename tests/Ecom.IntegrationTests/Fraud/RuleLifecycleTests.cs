using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests rules and lists from draft to rollback, on two replicas.</summary>
public sealed class RuleLifecycleTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    private readonly HttpClient _author = fixture.First.CreateClient(Scopes.Fraud);
    private readonly HttpClient _approver = fixture.Second.CreateClient(Scopes.Admin);

    [Fact]
    public async Task The_default_rules_are_active_versions_created_from_the_configuration()
    {
        var rules = await ReadAsync<RulesResponse>(_author, "/v1/rules");
        var ring = await ReadAsync<StoredRule[]>(_author, "/v1/rules/device_ring/versions");

        // The fixture disables the one rule that depends on the hour.
        Assert.Equal(
            ["dear_at_night"],
            WeightedRules.Settings.Keys.Select(key => key.Split(':')[2]).Except(rules.Rules.Select(rule => rule.Code)));
        Assert.Equal(("active", "configuration", 1), (ring[0].State, ring[0].Author, ring.Length));
        Assert.Contains(rules.Features, feature => feature.Name == "card_country");
        var document = await ReadAsync<JsonElement>(_author, "/openapi/v1.json");
        var paths = document.GetProperty("paths");
        Assert.True(paths.TryGetProperty("/v1/rules/{code}/versions/{version}/backtest", out _));
    }

    [Fact]
    public async Task A_rule_moves_from_draft_to_shadow_to_active_and_back_and_decisions_stay_verifiable()
    {
        var first = await DraftAsync("big", "amount >= 100000 and currency == \"GBP\"");
        await TransitionAsync(_author, "big/versions/1/shadow");
        await WaitForRefreshAsync();
        var shadowed = await AssessAsync("life-1", 100_000);
        Assert.Equal(FraudDecision.Allow, shadowed.Decision);
        Assert.Equal(["big@1"], shadowed.Shadow);
        var version = await ReadAsync<RuleVersionResponse>(_author, "/v1/rules/big/versions/1");
        Assert.Equal((1, 1), (version.Shadow!.Held, version.Shadow.HeldAllowed));
        Assert.True(version.Shadow.Judged >= 1);

        Assert.Equal(HttpStatusCode.Conflict, await TryAsync(_author, "big/versions/1/activate"));
        var active = await TransitionAsync(_approver, "big/versions/1/activate");
        Assert.Equal(("active", "client-fraud", "client-admin"), (active.State, active.Author, active.Approver));
        await WaitForRefreshAsync();
        var blocked = await AssessAsync("life-2", 100_000);
        Assert.Equal((FraudDecision.Block, "big"), (blocked.Decision, blocked.Reasons[0].Code));
        Assert.Equal(FraudDecision.Block, (await AssessAsync("life-3", 100_000, _approver)).Decision);

        await DraftAsync("big", "amount >= 999999");
        await TransitionAsync(_approver, "big/versions/2/activate");
        await WaitForRefreshAsync();
        Assert.Equal(FraudDecision.Allow, (await AssessAsync("life-4", 100_000)).Decision);
        var rolledBack = await TransitionAsync(_author, "big/rollback");
        Assert.Equal((1, "active"), (rolledBack.Version, rolledBack.State));
        await WaitForRefreshAsync();
        Assert.Equal(FraudDecision.Block, (await AssessAsync("life-5", 100_000)).Decision);
        await TransitionAsync(_author, "big/versions/1/retire");
        await WaitForRefreshAsync();
        Assert.Equal(FraudDecision.Allow, (await AssessAsync("life-6", 100_000)).Decision);
        Assert.Equal(HttpStatusCode.Conflict, await TryAsync(_author, "big/rollback"));

        // Six decisions under three rule sets, two of which were restored. Each is re-evaluated with its own set.
        var page = await ReadAsync<VerificationPage>(_author, "/v1/decisions/verification?cursor=life-&limit=6");
        Assert.All(page.Items, item => Assert.True(item.Same, $"{item.PaymentId} is not the same."));
        Assert.Equal(3, page.Items.Select(item => item.DecidedBy).Distinct().Count());
        var changes = await ReadAsync<RuleChange[]>(_author, "/v1/rules/big/changes");
        Assert.Equal(
            [
                "retired", "rolled back", "retired", "activated", "retired", "drafted", "activated", "shadowed",
                "drafted",
            ],
            changes.Select(change => change.Change));
        Assert.Equal("draft", first.State);
    }

    [Fact]
    public async Task A_version_with_a_missing_reference_cannot_become_active_or_shadow()
    {
        await DraftAsync("outlived", "amount >= 1");
        await TransitionAsync(_approver, "outlived/versions/1/activate");
        await DraftAsync("outlived", "amount >= 2");
        await TransitionAsync(_approver, "outlived/versions/2/activate");
        await using (var connection = new NpgsqlConnection(fixture.Database.ConnectionString))
        {
            await connection.ExecuteAsync(
                "update rules set expression = 'gone >= 1' where code = 'outlived' and version = 1");
        }

        foreach (var move in new[] { "versions/1/activate", "versions/1/shadow", "rollback" })
        {
            Assert.Equal(HttpStatusCode.Conflict, await TryAsync(_approver, $"outlived/{move}"));
        }

        var versions = await ReadAsync<StoredRule[]>(_author, "/v1/rules/outlived/versions");
        Assert.Equal(["active", "retired"], versions.Select(version => version.State));
        await TransitionAsync(_author, "outlived/versions/2/retire");
        await WaitForRefreshAsync();
    }

    [Fact]
    public async Task An_invalid_rule_is_rejected_with_the_error_position()
    {
        var response = await _author.PostAsJsonAsync(
            "/v1/rules", new { code = "Bad Name", when = "amount / 0 > 1 and amount == card", weight = 2, text = "" });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var problem = await response.Content.ReadFromJsonAsync<JsonElement>();
        foreach (var field in new[] { "code", "when", "weight", "text" })
        {
            Assert.True(problem.GetProperty("errors").TryGetProperty(field, out _), $"{field} is not explained.");
        }

        Assert.Equal(
            [("division-by-zero", 10), ("type", 20)],
            problem.GetProperty("diagnostics").EnumerateArray()
                .Select(one => (one.GetProperty("code").GetString()!, one.GetProperty("column").GetInt32())));
        Assert.Equal(HttpStatusCode.NotFound, await TryAsync(_approver, "nothing/versions/1/activate"));
        Assert.Equal(HttpStatusCode.NotFound, await TryAsync(_approver, "nothing/rollback"));
    }

    [Fact]
    public async Task A_rule_that_can_never_match_is_rejected_with_the_error_position()
    {
        foreach (var when in new[]
        {
            "amount > 1 and email == \"bob@example.com\"", "amount > 1 and card in list(\"no-such-list\")",
        })
        {
            var validated = await PostAsync<ValidationResponse>("/v1/rules/validate", new { when });
            var problem = Assert.Single(validated.Diagnostics);
            Assert.False(validated.Valid);
            Assert.Equal("never-matches", problem.Code);
            Assert.True(problem.Column > 15);
        }

        var response = await _author.PostAsJsonAsync("/v1/rules", new
        {
            code = "idle", when = "card in list(\"no-such-list\")", weight = 0.5, text = "From {ip_contry}.",
        });
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var errors = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
        Assert.Equal("1:1: There is no list no-such-list: create it first.", errors.GetProperty("when")[0].GetString());
        Assert.Equal(
            "There is no {ip_contry}. Did you mean {ip_country}?", errors.GetProperty("text")[0].GetString());
    }

    [Fact]
    public async Task A_condition_is_validated_and_explained_by_a_stored_payment()
    {
        var valid = await PostAsync<ValidationResponse>(
            "/v1/rules/validate", new { when = "amount>=100 and not(is_missing(device))" });
        Assert.Equal((true, "amount >= 100 and not is_missing(device)"), (valid.Valid, valid.When));
        var wrong = await PostAsync<ValidationResponse>("/v1/rules/validate", new { when = "amount >" });
        Assert.Equal((false, 9), (wrong.Valid, wrong.Diagnostics[0].Column));

        await AssessAsync("explain-1", 5_000);
        var explained = await PostAsync<JsonElement>(
            "/v1/rules/explain", new { when = "amount > 100 or amount < 3", paymentId = "explain-1" });
        Assert.True(explained.GetProperty("holds").GetBoolean());
        Assert.Equal(
            [true, false],
            explained.GetProperty("conditions").EnumerateArray().Select(one => one.GetProperty("holds").GetBoolean()));
        var ring = await PostAsync<JsonElement>("/v1/rules/explain", new
        {
            code = "device_ring",
            version = 1,
            features = new Dictionary<string, double> { ["device_customers_7d_with_this"] = 3 },
        });
        Assert.True(ring.GetProperty("holds").GetBoolean());
    }

    [Fact]
    public async Task A_list_blocks_by_itself_and_feeds_rules_until_an_entry_is_removed_or_expires()
    {
        var list = new { name = "stolen-cards", entity = "card", action = "Block", description = "Reported." };
        Assert.Equal(HttpStatusCode.Created, (await _author.PostAsJsonAsync("/v1/lists", list)).StatusCode);
        Assert.Equal(HttpStatusCode.Conflict, (await _author.PostAsJsonAsync("/v1/lists", list)).StatusCode);
        const string Entries = "/v1/lists/stolen-cards/entries";
        var expired = new { value = "f-1", reason = "x", expiresAt = DateTimeOffset.UnixEpoch };
        Assert.Equal(HttpStatusCode.BadRequest, (await _author.PostAsJsonAsync(Entries, expired)).StatusCode);

        var entry = await PostAsync<ListEntry>(Entries, new { value = "f-1 ", reason = "Police" });
        Assert.Equal(32, entry.Value.Length);
        await WaitForRefreshAsync();
        var blocked = await AssessAsync("list-1", 500, card: " f-1");
        Assert.Equal((FraudDecision.Block, "card_list:stolen-cards"), (blocked.Decision, blocked.Reasons[0].Code));
        Assert.Equal([("stolen-cards", entry.Value)], blocked.Listed.Select(hit => (hit.List, hit.Value)));

        var end = TimeProvider.System.GetUtcNow().AddHours(1);
        await PostAsync<ListEntry>(Entries, new { value = "f-2", reason = "For an hour", expiresAt = end });
        await WaitForRefreshAsync();
        var listed = await AssessAsync("list-2", 500, card: "f-2");
        Assert.Equal(FraudDecision.Block, listed.Decision);
        Assert.Equal(2, (await ReadAsync<Page<ListEntry>>(_author, Entries)).Items.Count);
        var pages = await Pages.ReadAllAsync(_author, $"{Entries}?limit=1");
        Assert.Equal(["Police", "For an hour", ""], Pages.Join(pages, "reason"));
        Assert.Equal(
            HttpStatusCode.NoContent, (await _author.DeleteAsync($"{Entries}/{entry.Position}")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await _author.DeleteAsync($"{Entries}/{entry.Position}")).StatusCode);
        await WaitForRefreshAsync();
        Assert.Equal(FraudDecision.Allow, (await AssessAsync("list-3", 500, card: "f-1")).Decision);
        var lists = fixture.First.Services.GetRequiredService<CurrentRules>().Snapshot.Lists;
        Assert.Single(lists.FindHits(listed.Texts, end.AddSeconds(-1)));
        Assert.Empty(lists.FindHits(listed.Texts, end.AddSeconds(1)));

        // Re-evaluating a decision uses the list as it was at the time.
        var page = await ReadAsync<VerificationPage>(_author, "/v1/decisions/verification?cursor=list-&limit=3");
        Assert.All(page.Items, item => Assert.True(item.Same));
    }

    [Fact]
    public async Task A_version_is_replayed_over_history_with_past_and_current_labels()
    {
        var march = new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
        long[] amounts = [700_000, 710_000, 720_000, 100];
        foreach (var (i, amount) in amounts.Index())
        {
            await AssessAsync($"past-{i}", amount, at: march.AddDays(i));
        }

        // The first dispute is known by April and the second only later. The third is about goods, so the payment was
        // genuine.
        await DisputeAsync("past-0", march.AddDays(20), "fraudulent");
        await DisputeAsync("past-1", march.AddDays(60), "fraudulent");
        await DisputeAsync("past-2", march.AddDays(10), "product_not_received");
        await fixture.SettleAsync();
        await DraftAsync("huge", "amount >= 700000");

        var response = await PostAsync<BacktestResponse>(
            "/v1/rules/huge/versions/1/backtest", new { from = march, to = march.AddDays(31) });

        var result = response.Result;
        Assert.True(response.Complete);
        Assert.Equal((4, 3, 2_130_000), (result.Payments, result.Held, result.HeldAmount));
        Assert.Equal(
            new LabelCounts { Frauds = 1, Caught = 1, FalsePositives = 1, Unlabelled = 1 }, result.KnownThen);
        Assert.Equal(new LabelCounts { Frauds = 2, Caught = 2, FalsePositives = 1 }, result.KnownNow);
        var change = Assert.Single(result.Changes);
        Assert.Equal((FraudDecision.Allow, FraudDecision.Block, 3, 2), (
            change.From, change.To, change.Payments, change.Frauds));
        Assert.Equal(["past-0", "past-1", "past-2"], result.Samples.Select(sample => sample.PaymentId));
        Assert.Equal(0, result.WithoutRules);
        Assert.Null(response.Note);

        // The fourth payment has no label.
        await DraftAsync("any", "amount >= 100");
        response = await PostAsync<BacktestResponse>(
            "/v1/rules/any/versions/1/backtest", new { from = march, to = march.AddDays(31) });
        Assert.StartsWith("Nothing is known yet of 1 of the 4 payments", response.Note, StringComparison.Ordinal);
        var all = Assert.Single(response.Result.Changes);
        Assert.Equal((4, 2, 1, 1), (all.Payments, all.Frauds, all.Genuine, all.Unlabelled));
        Assert.Equal(
            HttpStatusCode.BadRequest, await TryAsync(_author, "huge/versions/1/backtest", new { from = march }));
    }

    [Fact]
    public async Task A_replay_is_cancelled_with_its_request_and_frees_its_slot()
    {
        var path = "/v1/rules/patient/versions/1/backtest";
        var year = new { from = "2025-01-01T00:00:00Z", to = "2026-01-01T00:00:00Z" };
        await DraftAsync("patient", "amount >= 1");
        await using var source = NpgsqlDataSource.Create(fixture.Database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await using var held = await connection.BeginTransactionAsync();
        await connection.ExecuteAsync("lock table decisions in access exclusive mode");
        using var impatience = new CancellationTokenSource();
        var first = _author.PostAsJsonAsync(path, year, impatience.Token);
        await Eventually.BeTrueAsync(async () => await WaitersAsync(source) == 1);
        Assert.Equal(HttpStatusCode.Conflict, (await _author.PostAsJsonAsync(path, year)).StatusCode);

        await impatience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        await Eventually.BeTrueAsync(async () => await WaitersAsync(source) == 0);

        // The database releases the first replay shortly before the service does.
        var next = Eventually.ReadAsync(
            () => _author.PostAsJsonAsync(path, year), response => response.StatusCode != HttpStatusCode.Conflict);
        await Eventually.BeTrueAsync(async () => await WaitersAsync(source) == 1);
        await held.RollbackAsync();
        Assert.Equal(HttpStatusCode.OK, (await next).StatusCode);
    }

    [Fact]
    public async Task An_erased_customer_is_removed_from_all_lists()
    {
        await _author.PostAsJsonAsync(
            "/v1/lists", new { name = "friends", entity = "customer", action = "Allow", description = "Known." });
        await PostAsync<ListEntry>("/v1/lists/friends/entries", new { value = "fred", reason = "Staff" });
        var erased = new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "fred",
            RequestedAt = TimeProvider.System.GetUtcNow(),
            PartitionKey = "fred",
        };
        await fixture.PublishAsync(erased.EventId, erased);

        await fixture.SettleAsync();
        Assert.Empty((await ReadAsync<Page<ListEntry>>(_author, "/v1/lists/friends/entries")).Items);
    }

    private async Task<StoredRule> DraftAsync(string code, string when) => await PostAsync<StoredRule>(
        "/v1/rules", new { code, when, weight = 0.4, action = "Block", text = "Of {amount}: {value} of {threshold}." });

    private Task<StoredRule> TransitionAsync(HttpClient client, string path) =>
        PostAsync<StoredRule>($"/v1/rules/{path}", new { }, client);

    private static async Task<HttpStatusCode> TryAsync(HttpClient client, string path, object? body = null) =>
        (await client.PostAsJsonAsync($"/v1/rules/{path}", body ?? new { })).StatusCode;

    private Task DisputeAsync(string payment, DateTimeOffset at, string reason)
    {
        var dispute = new PaymentDisputed
        {
            EventId = Guid.NewGuid(),
            PaymentId = payment,
            Reason = reason,
            DisputedAt = at,
            ReceivedAt = at,
            PartitionKey = payment,
        };
        return fixture.PublishAsync(dispute.EventId, dispute);
    }

    // Waits until both replicas have cached the newest change.
    private async Task WaitForRefreshAsync()
    {
        var newest = await fixture.First.Services.GetRequiredService<ChangeLogStore>().ReadNewestAsync(default);
        foreach (var host in new[] { fixture.First, fixture.Second })
        {
            await Eventually.BeTrueAsync(() => Task.FromResult(
                host.Services.GetRequiredService<CurrentRules>().Snapshot.Change >= newest));
        }
    }

    private async Task<DecisionResponse> AssessAsync(
        string id, long amount, HttpClient? client = null, string? card = null, DateTimeOffset? at = null) =>
        await PostAsync<DecisionResponse>(
        "/v1/assess",
        new AssessRequest
        {
            PaymentId = id,
            CustomerId = "c-" + id,
            Amount = amount,
            Currency = "GBP",
            CardFingerprint = card ?? "card-" + id,
            DeviceId = "d-" + id,
            AttemptedAt = at,
        },
        client);

    private async Task<T> PostAsync<T>(string path, object body, HttpClient? client = null)
    {
        var response = await (client ?? _author).PostAsJsonAsync(path, body, _json);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<T>(_json))!;
    }

    private static async Task<int> WaitersAsync(NpgsqlDataSource source)
    {
        const string Sql = """
            select count(*)::integer from pg_stat_activity
            where datname = current_database() and wait_event_type = 'Lock' and query like '%fraud_then%'
            """;

        await using var connection = await source.OpenConnectionAsync();
        return await connection.ExecuteScalarAsync<int>(Sql);
    }

    private static async Task<T> ReadAsync<T>(HttpClient client, string path) =>
        (await client.GetFromJsonAsync<T>(path, _json))!;
}
