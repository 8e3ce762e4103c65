using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>
/// Tests how payments are grouped into alerts, how analysts work on alerts, and which events they receive.
/// </summary>
public sealed class AlertTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    private readonly DateTimeOffset _now = DateTimeOffset.FromUnixTimeMilliseconds(
        TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());

    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);

    [Fact]
    public async Task Concurrent_payments_of_one_key_on_two_replicas_make_one_alert_with_ordered_events()
    {
        await CrowdAsync("crowd", 6);
        var other = fixture.Second.CreateClient(Scopes.Fraud);
        var responses = await Task.WhenAll(Enumerable.Range(7, 20).Select(i =>
            AssessAsync(Request("crowd", i), i % 2 == 0 ? _client : other)));

        var alertId = Assert.Single(responses.Select(response => response.AlertId).Distinct())!.Value;
        var alert = await ReadAsync(alertId);
        Assert.Equal((20, 20 * 5_000L, 20), (alert.Occurrences, alert.AmountAtRisk.BaseAmount, alert.Version));
        Assert.Equal(FraudSeverity.Critical, alert.Severity);
        await fixture.SettleAsync();
        var heard = await QueuedAsync(alertId);
        Assert.Equal(Enumerable.Range(1, 20), heard.Select(one => one.Version));
        Assert.Equal(20, heard.Select(one => one.PaymentId).Distinct().Count());
        Assert.Equal("alert.raised.high", heard[0].RoutingKey);
        Assert.Equal("alert.updated.critical", heard[^1].RoutingKey);
        var escalation = Assert.Single(
            heard, one => one.Body.TryGetProperty("change", out var change) && change.GetString() == "escalated");
        Assert.Equal(10, escalation.Body.GetProperty("occurrences").GetInt32());
    }

    [Fact]
    public async Task Writers_that_share_only_the_alert_lock_create_one_alert()
    {
        await Task.WhenAll(Enumerable.Range(1, 6).Select(async i =>
        {
            var host = i % 2 == 0 ? fixture.First : fixture.Second;
            var payment = FraudFixture.Payment($"direct-{i}", $"direct-c{i}", "d-direct", _now);
            var decision = DecisionOn(payment);
            await using var connection = await host.Services.GetRequiredService<NpgsqlDataSource>()
                .OpenConnectionAsync();
            await using var transaction = await connection.BeginTransactionAsync();
            await using var batch = new NpgsqlBatch(connection);
            DecisionInsertQuery.Add(batch, [new(payment, decision, PackedVector.Pack(1, decision.Vector.Values))]);
            await batch.ExecuteNonQueryAsync();
            await host.Services.GetRequiredService<AlertWriter>()
                .RaiseAsync(connection, payment, decision, ring: null, default);
            await transaction.CommitAsync();
        }));

        Assert.Equal([6], await QueryAsync<int>(
            "select occurrences from alerts where dedup_base = 'device:d-direct|device_ring'"));
    }

    [Fact]
    public async Task Another_window_or_a_closed_alert_starts_a_new_alert()
    {
        await CrowdAsync("window", 5);
        var first = await AssessAsync(Request("window", 6) with { AttemptedAt = _now.AddMinutes(-1) });
        var within = await AssessAsync(Request("window", 7) with { AttemptedAt = _now.AddMinutes(-30) });
        var before = await AssessAsync(Request("window", 8) with { AttemptedAt = _now.AddMinutes(-31.5) });
        Assert.Equal(first.AlertId, within.AlertId);
        Assert.NotEqual(first.AlertId, before.AlertId);

        await PostAsync($"/v1/alerts/{first.AlertId}/resolve", new { outcome = "confirmed_fraud" });
        var after = await AssessAsync(Request("window", 9) with { AttemptedAt = _now });
        Assert.NotEqual(first.AlertId, after.AlertId);
        var labels = await QueryAsync<string>("select payment_id from labels where payment_id like 'window-%'");
        Assert.Equal(["window-6", "window-7"], labels.Order());
    }

    [Fact]
    public async Task Expensive_orders_with_many_cards_to_one_postal_address_make_one_alert_that_names_it()
    {
        var responses = new List<DecisionResponse>();
        for (var i = 1; i <= 5; i++)
        {
            responses.Add(await AssessAsync(Request("drop", i) with
            {
                DeviceId = $"d-drop-{i}",
                Amount = 25_000,
                BillingAddress = $"{i} High Street",
                ShippingAddress = "Parcel locker 7",
                AttemptedAt = _now.AddHours(i - 6),
            }));
        }

        Assert.All(responses.Take(2), response => Assert.Null(response.AlertId));
        var alertId = Assert.Single(responses.Skip(2).Select(response => response.AlertId).Distinct())!.Value;
        var alert = await ReadAsync(alertId);
        Assert.Equal((3, 75_000), (alert.Occurrences, alert.AmountAtRisk.BaseAmount));
        Assert.Equal("address_cards_7d", alert.Raised.Reasons[0].Code);
        Assert.Contains("one postal address", alert.Raised.Reasons[0].Text, StringComparison.Ordinal);

        // A search for the alert's last customer or device finds it too.
        foreach (var query in new[] { $"customer={Request("drop", 5).CustomerId}", "device=d-drop-5" })
        {
            var alerts = (await _client.GetFromJsonAsync<Page<Alert>>($"/v1/alerts?{query}", _json))!.Items;
            Assert.Equal([alertId], alerts.Select(one => one.Raised.AlertId));
            var cases = (await _client.GetFromJsonAsync<Page<Case>>($"/v1/cases?{query}", _json))!.Items;
            Assert.Equal([alert.CaseId], cases.Select(one => (Guid?)one.CaseId));
        }
    }

    [Fact]
    public async Task An_alert_is_resolved_with_its_version()
    {
        await CrowdAsync("work", 5);
        var path = $"/v1/alerts/{(await AssessAsync(Request("work", 6))).AlertId}";

        var stale = await PostAsync($"{path}/resolve", new { outcome = "suspected", version = 2 });
        var current = (await ReadAsync<JsonElement>(stale)).GetProperty("current");
        Assert.Equal((HttpStatusCode.Conflict, 1), (stale.StatusCode, current.GetProperty("version").GetInt32()));
        Assert.Equal(HttpStatusCode.PreconditionFailed, (await ResolveAsync(path, "\"2\"")).StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, (await ResolveAsync(path, "\"x\"")).StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, (await PostAsync($"{path}/resolve", new { outcome = "x" })).StatusCode);
        var resolved = await PostAsync($"{path}/resolve", new { outcome = "suspected", note = "unclear", version = 1 });
        Assert.Equal("\"2\"", resolved.Headers.ETag?.Tag);
        var alert = await ReadAsync<Alert>(resolved);
        Assert.Equal(
            ("closed", "suspected", "unclear", "client-fraud", 2),
            (alert.State, alert.Outcome, alert.Note, alert.ClosedBy, alert.Version));
        Assert.Empty(await QueryAsync<string>("select payment_id from labels where payment_id = 'work-6'"));

        var events = (await _client.GetFromJsonAsync<Page<EventResponse>>($"{path}/events", _json))!.Items;
        Assert.Equal(
            [null, "resolved"],
            events.Select(one => one.Data.TryGetProperty("change", out var change) ? change.GetString() : null));
        Assert.Equal([null, "client-fraud"], events.Select(one => one.By));
        await fixture.SettleAsync();
        Assert.Equal(2, (await QueuedAsync(alert.Raised.AlertId)).Count);
    }

    [Fact]
    public async Task Lists_are_filtered_and_an_invalid_filter_is_explained()
    {
        await CrowdAsync("list", 5);
        await AssessAsync(Request("list", 6));
        await AssessAsync(Request("list", 7) with { OrderId = "list-o7" });

        Assert.Single(await ListAsync("customer=list-c6"));
        Assert.Single(await ListAsync("customer=list-c7"));
        Assert.Empty(await ListAsync("customer=list-c1"));
        Assert.Single(await ListAsync("device=d-list&reason=device_crowd&decision=block&state=open&severity=high"));
        Assert.Empty(await ListAsync("device=d-list&severity=critical"));
        var seventh = Assert.Single(await ListAsync("payment=list-7"));
        Assert.Equal(seventh.Raised.AlertId, Assert.Single(await ListAsync("order=list-o7")).Raised.AlertId);
        Assert.Empty(await ListAsync("order=list-o6"));
        Assert.Empty(await ListAsync($"device=d-list&until={_now.AddDays(-1):yyyy-MM-dd}"));
        Assert.Equal(3, (await ListAsync($"device=d-list&since={_now.AddDays(-1):yyyy-MM-dd}")).Count);
        foreach (var wrong in new[]
        {
            "severity=7", "decision=x", "state=x", "limit=0", "cursor=-1", "since=x", "customerId=list-c6",
        })
        {
            var response = await _client.GetAsync($"/v1/alerts?{wrong}");
            Assert.Equal((wrong, HttpStatusCode.BadRequest), (wrong, response.StatusCode));
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        }

        Assert.Equal(
            HttpStatusCode.NotFound, (await ResolveAsync($"/v1/alerts/{Guid.NewGuid()}", "\"1\"")).StatusCode);
    }

    [Fact]
    public async Task An_erased_customer_is_removed_from_a_shared_alert()
    {
        await CrowdAsync("shared", 5);
        var alertId = (await AssessAsync(Request("shared", 6))).AlertId;
        await AssessAsync(Request("shared", 7));
        var erased = new CustomerErased
        {
            // Open cases are kept for four weeks.
            RequestedAt = _now.AddDays(-29),
            EventId = Guid.NewGuid(), CustomerId = "shared-c6", PartitionKey = "shared-c6",
        };
        await fixture.PublishAsync(erased.EventId, erased);
        await fixture.SettleAsync();
        Assert.Equal(HttpStatusCode.NotFound, (await _client.GetAsync("/v1/decisions/shared-6")).StatusCode);

        Assert.Equal("shared-7", (await ReadAsync(alertId!.Value)).Raised.PaymentId);
        Assert.Empty(await QueryAsync<string>("select body from alerts where body like '%shared-c6%'"));
        Assert.Empty(await QueryAsync<string>("select body from alert_events where body like '%shared-c6%'"));
        Assert.Empty(await QueryAsync<string>("select body from alert_events where body like '%\"shared-6\"%'"));
    }

    private static AssessRequest Request(string name, int i) => new()
    {
        PaymentId = $"{name}-{i}",
        CustomerId = $"{name}-c{i}",
        Amount = 5_000,
        Currency = "GBP",
        CardFingerprint = $"{name}-card-{i}",
        DeviceId = $"d-{name}",
    };

    private static Decision DecisionOn(PaymentAttempted payment) => new()
    {
        PaymentId = payment.PaymentId,
        Amount = payment.Amount,
        Action = FraudDecision.Review,
        Score = 0.6,
        Reasons = [new FraudReason { Code = "device_ring", Text = "x", Value = 3, Threshold = 3 }],
        DecidedBy = "test",
        Vector = new NamedVector(new VectorNames([]), []),
        Arrival = Arrival.Bus,
        Backfill = false,
        AttemptedAt = payment.AttemptedAt,
        DecidedAt = payment.AttemptedAt,
        Degraded = false,
    };

    // Sends payments of several customers on one device. From the sixth on, device_crowd is the leading reason.
    private async Task CrowdAsync(string name, int customers)
    {
        for (var i = 1; i <= customers; i++)
        {
            await AssessAsync(Request(name, i) with { AttemptedAt = _now.AddMinutes(-60 + i) });
        }
    }

    private async Task<IReadOnlyList<QueuedEvent>> QueuedAsync(Guid alertId) =>
        [.. (await fixture.ReadAlertsAsync()).Where(one => one.AlertId == alertId)];

    private async Task<DecisionResponse> AssessAsync(AssessRequest request, HttpClient? client = null) =>
        await ReadAsync<DecisionResponse>(
            await (client ?? _client).PostAsJsonAsync("/v1/assess", request, _json));

    private async Task<Alert> ReadAsync(Guid alertId) =>
        (await _client.GetFromJsonAsync<Alert>($"/v1/alerts/{alertId}", _json))!;

    private static async Task<T> ReadAsync<T>(HttpResponseMessage response) =>
        (await response.Content.ReadFromJsonAsync<T>(_json))!;

    private async Task<IReadOnlyList<Alert>> ListAsync(string query) =>
        (await _client.GetFromJsonAsync<Page<Alert>>($"/v1/alerts?{query}", _json))!.Items;

    private Task<HttpResponseMessage> PostAsync(string path, object body) => _client.PostAsJsonAsync(path, body);

    private async Task<HttpResponseMessage> ResolveAsync(string path, string version)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{path}/resolve")
        {
            Content = JsonContent.Create(new { outcome = "suspected" }),
        };
        request.Headers.TryAddWithoutValidation("If-Match", version);
        return await _client.SendAsync(request);
    }

    private async Task<IReadOnlyList<T>> QueryAsync<T>(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return (await connection.QueryAsync<T>(sql)).AsList();
    }
}
