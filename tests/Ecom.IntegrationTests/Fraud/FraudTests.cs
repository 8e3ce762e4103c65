using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Ecom.Testing;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests the service over the real bus. Each test uses its own customers, cards and devices.</summary>
public sealed class FraudTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    private readonly DateTimeOffset _now = DateTimeOffset.FromUnixTimeMilliseconds(
        TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());

    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);

    [Fact]
    public async Task Default_amounts_follow_the_shop_currency()
    {
        await SellInAsync("SEK", reviewCost: 3_000);
        await SellInAsync("GBP", reviewCost: 300);

        async Task SellInAsync(string currency, long reviewCost)
        {
            foreach (var replica in new[] { fixture.First, fixture.Second })
            {
                replica.Services.GetRequiredService<Shop>().Update(new ShopOptions { BaseCurrency = currency });
            }

            var models = fixture.Second.Services.GetRequiredService<CurrentModels>();
            await Eventually.BeTrueAsync(() => Task.FromResult(models.Snapshot.Policy.ReviewCost == reviewCost));
        }
    }

    [Fact]
    public async Task A_ring_alerts_by_its_third_account_once_on_the_exchange_even_if_redelivered()
    {
        var ring = await SendRingAsync("ring", backfill: false);
        var consumed = new ConsumedMessages();
        using var first = fixture.First.Services.GetRequiredService<IBus>().ConnectConsumeObserver(consumed);
        using var second = fixture.Second.Services.GetRequiredService<IBus>().ConnectConsumeObserver(consumed);
        for (var i = 0; i < 2; i++)
        {
            consumed.Expect(ring[2].EventId);
            await fixture.PublishAsync(ring[2].EventId, ring[2]);
        }

        await consumed.WaitAsync();
        await fixture.SettleAsync();

        // Three cards on a device raise an alert. The fourth has another leading reason and raises a second alert,
        // which the fifth joins.
        var ids = new[] { ring[2], ring[3], ring[3] }.Select(payment => PaymentIds.Alert(payment.PaymentId)).ToArray();
        var alerts = await FindAlertsAsync("ring");

        Assert.Equal(ids, alerts.Select(alert => alert.AlertId));
        Assert.Equal(["p-3", "p-4", "p-5"], alerts.Select(alert => alert.PaymentId!.Replace("ring-", "p-")));
        Assert.Equal(
            [nameof(FraudAlertRaised), nameof(FraudAlertRaised), nameof(FraudAlertUpdated)],
            alerts.Select(alert => alert.Type));
        Assert.All(alerts.Take(2), alert => Assert.Equal(alert.AlertId.ToString(), alert.MessageId));
        Assert.Equal("device_ring", alerts[0].Body.GetProperty("reasons")[0].GetProperty("code").GetString());
        Assert.Equal(ids[2], (await DecisionAsync(ring[4].PaymentId)).AlertId);
        Assert.Equal(FraudDecision.Allow, (await DecisionAsync(ring[1].PaymentId)).Decision);
    }

    [Fact]
    public async Task Device_features_are_returned_and_an_unknown_entity_kind_is_rejected()
    {
        await AssessAsync(Request("shown-1", "una", "d-shown"));

        var shown = await _client.GetFromJsonAsync<JsonElement>("/v1/features/device/d-shown");
        Assert.Equal(1, shown.GetProperty("features").GetProperty("device_payments_1d").GetDouble());
        using var rejected = await _client.GetAsync("/v1/features/shoe/d-shown");
        Assert.Equal(HttpStatusCode.BadRequest, rejected.StatusCode);
        Assert.Contains("customer", await rejected.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Features_use_strictly_earlier_events_and_rescoring_gives_the_same_result()
    {
        var first = await AssessAsync(Request("early-1", "ed", "d-early") with { AttemptedAt = _now.AddMinutes(-20) });
        var second = await AssessAsync(Request("early-2", "ed", "d-early"));

        Assert.Equal((0, 1), (first.Features["card_payments_1h"], second.Features["card_payments_1h"]));
        Assert.Equal((0, 1), (first.Features["device_customers_7d"], first.Features["device_customers_7d_with_this"]));
        Assert.Equal(1, second.Features["device_customers_7d_with_this"]);
        Assert.Equal(1, second.Features["amount_over_customer_mean"]);
        var stored = await DecisionAsync("early-2");
        var again = fixture.Second.Services.GetRequiredService<CurrentRules>().Snapshot.Active.Evaluate(new PaymentFacts
        {
            Vector = stored.Features,
            Texts = stored.Texts,
        });
        Assert.Equal(BitConverter.DoubleToInt64Bits(second.Score), BitConverter.DoubleToInt64Bits(again.Score));
        Assert.Equal(second.Decision, again.Decision);
        Assert.Equal(second.Reasons, again.Reasons);
    }

    [Fact]
    public async Task A_payment_sent_concurrently_by_bus_and_request_to_two_replicas_is_decided_once()
    {
        var payment = FraudFixture.Payment("both-1", "bo", "d-both", _now.AddMinutes(-5));
        var request = Request("both-1", "bo", "d-both") with { AttemptedAt = payment.AttemptedAt };
        var other = fixture.Second.CreateClient(Scopes.Fraud);
        var delivery = fixture.PublishAsync(payment.EventId, payment);
        var responses = await Task.WhenAll(Enumerable.Range(0, 8).Select(i =>
            AssessAsync(request, i % 2 == 0 ? _client : other)));
        await delivery;

        Assert.Single(responses.Select(response => (response.DecidedAt, response.Arrival, response.Score)).Distinct());
        await fixture.PublishAsync(payment.EventId, payment);
        var next = await AssessAsync(Request("both-2", "bo", "d-both"));
        Assert.Equal(1, next.Features["customer_payments_1d"]);
        Assert.Equal(1, next.Features["device_payments_1h"]);
    }

    [Fact]
    public async Task A_payment_from_the_bus_keeps_its_decision_when_it_is_assessed_later()
    {
        var payment = FraudFixture.Payment("bus-1", "bu", "d-bus", _now) with { Succeeded = false };
        await fixture.PublishAsync(payment.EventId, payment);
        await fixture.SettleAsync();
        Assert.Equal(HttpStatusCode.OK, (await _client.GetAsync("/v1/decisions/bus-1")).StatusCode);

        var response = await AssessAsync(Request("bus-1", "bu", "d-bus"));

        Assert.Equal(Arrival.Bus, response.Arrival);
    }

    [Fact]
    public async Task An_outcome_that_comes_with_the_second_arrival_counts_once()
    {
        var request = Request("out-1", "ou", "d-out") with { AttemptedAt = _now.AddMinutes(-2) };
        await AssessAsync(request);
        await AssessAsync(request with { Succeeded = false });
        await AssessAsync(request with { Succeeded = false });

        var next = await AssessAsync(Request("out-2", "ou", "d-out"));

        Assert.Equal((1, 1), (next.Features["device_failures_1h"], next.Features["device_payments_1h"]));
    }

    [Fact]
    public async Task Imported_history_is_decided_and_counted_but_raises_nothing()
    {
        var ring = await SendRingAsync("old", backfill: true);

        var last = await DecisionAsync(ring[^1].PaymentId);
        Assert.Equal(FraudDecision.Review, last.Decision);
        Assert.Null(last.AlertId);
        Assert.Equal(4, last.Features["device_customers_7d"]);
        Assert.Equal(0, await CountAsync("select count(*) from alerts where payment_id like 'old-%'"));
    }

    [Fact]
    public async Task A_dispute_and_a_closed_alert_become_labels()
    {
        var ring = await SendRingAsync("label", backfill: false);
        var dispute = new PaymentDisputed
        {
            EventId = Guid.NewGuid(),
            PaymentId = ring[0].PaymentId,
            Reason = "fraudulent",
            DisputedAt = _now,
            ReceivedAt = _now,
            PartitionKey = ring[0].PaymentId,
        };
        await fixture.PublishAsync(dispute.EventId, dispute);
        await fixture.PublishAsync(dispute.EventId, dispute);
        var path = $"/v1/alerts/{PaymentIds.Alert(ring[2].PaymentId)}/resolve";

        Assert.Equal(HttpStatusCode.OK, await PostAsync(path, new { outcome = "confirmed_fraud", note = "rang them" }));
        Assert.Equal(HttpStatusCode.OK, await PostAsync(path, new { outcome = "confirmed_fraud" }));
        Assert.Equal(HttpStatusCode.Conflict, await PostAsync(path, new { outcome = "false_positive" }));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(path, new { note = "no verdict" }));
        await fixture.SettleAsync();
        var labels = (await _client.GetFromJsonAsync<Page<Label>>("/v1/labels?limit=500", _json))!.Items
            .Where(label => label.PaymentId.StartsWith("label-", StringComparison.Ordinal)).ToArray();
        Assert.Equal(["analyst", "dispute"], labels.Select(label => label.Source).Order());
        Assert.All(labels, label => Assert.True(label.Fraud));
        Assert.Equal(_now, labels.Single(label => label.Source == "dispute").KnownAt);
    }

    [Fact]
    public async Task A_known_fraud_holds_later_payments_of_its_card_account_or_device()
    {
        var stolen = Request("caught-1", "caught", "d-caught") with
        {
            AttemptedAt = _now.AddMinutes(-5), Email = "caught@example.com",
        };
        await AssessAsync(stolen);
        Assert.Equal(HttpStatusCode.Accepted, await PostAsync("/v1/labels", new { stolen.PaymentId, fraud = true }));
        await fixture.SettleAsync();
        Assert.Equal(1, await CountAsync("select count(*) from labels where payment_id = 'caught-1' and counted"));

        foreach (var (code, next) in new[]
        {
            ("card_known_fraud", Request("caught-2", "other", "d-other") with { CardFingerprint = "card-caught" }),
            ("customer_known_fraud", Request("caught-3", "caught", "d-next") with { CardFingerprint = "card-next" }),
            ("device_known_fraud", Request("caught-4", "third", "d-caught")),
            ("email_known_fraud", Request("caught-5", "fourth", "d-fourth") with { Email = "Caught@example.com" }),
        })
        {
            var response = await AssessAsync(next);
            Assert.Equal((FraudDecision.Review, code), (response.Decision, response.Reasons[0].Code));
            Assert.NotNull(response.AlertId);
        }
    }

    [Fact]
    public async Task An_erased_customer_leaves_nothing_and_does_not_come_back()
    {
        await AssessAsync(Request("gone-1", "gone", "d-gone") with { AttemptedAt = _now.AddMinutes(-9) });
        var erased = new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "gone",
            RequestedAt = _now,
            PartitionKey = "gone",
        };
        await fixture.PublishAsync(erased.EventId, erased);
        await fixture.SettleAsync();
        Assert.Equal(HttpStatusCode.NotFound, (await _client.GetAsync("/v1/decisions/gone-1")).StatusCode);

        await AssessAsync(Request("gone-2", "gone", "d-gone"));
        Assert.Equal(0, await CountAsync("select count(*) from decisions where customer_id = 'gone'"));
        Assert.Equal(0, await CountAsync("select count(*) from sightings where customer_id = 'gone'"));
        var other = await AssessAsync(Request("stays-1", "stays", "d-gone"));
        Assert.Equal(0, other.Features["device_customers_7d"]);
    }

    [Fact]
    public async Task An_invalid_request_is_explained()
    {
        var response = await _client.PostAsJsonAsync(
            "/v1/assess", new { amount = -1, currency = "USD" });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var errors = (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("errors");
        foreach (var field in new[] { "paymentId", "amount", "baseAmount" })
        {
            Assert.True(errors.TryGetProperty(field, out _), $"{field} is not explained.");
        }

        Assert.Equal(HttpStatusCode.BadRequest, (await _client.GetAsync("/v1/alerts?state=x")).StatusCode);
        foreach (var path in new[] { "/v1/alerts?customer=a%00b", "/v1/decisions/a%00b", "/v1/rules/a%00/versions" })
        {
            Assert.Equal(HttpStatusCode.BadRequest, (await _client.GetAsync(path)).StatusCode);
        }

        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(
            "/v1/cases", new { customerId = "c", note = "rang\0them" }));
        Assert.Equal(HttpStatusCode.Created, await PostAsync(
            "/v1/cases", new { customerId = "c-noted", note = "rang\nthem" }));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(
            "/v1/assess", new AssessRequest { PaymentId = "\0", Amount = 1, Currency = "GBP" }));
        Assert.Equal(HttpStatusCode.OK, (await _client.GetAsync("/v1/rules")).StatusCode);
        var reader = fixture.First.CreateClient(Scopes.Read);
        Assert.Equal(HttpStatusCode.Forbidden, (await reader.GetAsync("/v1/alerts")).StatusCode);
    }

    [Fact]
    public async Task A_checkout_key_can_only_assess_payments()
    {
        var checkout = fixture.First.CreateClient(Scopes.Assess);

        var response = await checkout.PostAsJsonAsync("/v1/assess", Request("till-1", "till", "d-till"));

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        foreach (var path in new[] { "/v1/decisions/till-1", "/v1/alerts", "/v1/rules", "/v1/models", "/v1/lists" })
        {
            Assert.Equal((path, HttpStatusCode.Forbidden), (path, (await checkout.GetAsync(path)).StatusCode));
        }
    }

    private static AssessRequest Request(string id, string customer, string device) => new()
    {
        PaymentId = id,
        CustomerId = customer,
        Amount = 5_000,
        Currency = "GBP",
        CardFingerprint = "card-" + customer,
        DeviceId = device,
        Ip = "203.0.113.7",
    };

    // Five accounts on one device, one after the other.
    private async Task<PaymentAttempted[]> SendRingAsync(string name, bool backfill)
    {
        var ring = Enumerable.Range(1, 5)
            .Select(i => FraudFixture.Payment($"{name}-{i}", $"{name}-c{i}", $"d-{name}", _now.AddMinutes(i - 10)))
            .Select(payment => payment with { Backfill = backfill }).ToArray();
        foreach (var payment in ring)
        {
            await fixture.PublishAsync(payment.EventId, payment);
            var id = payment.PaymentId;
            await Eventually.BeTrueAsync(async () => await CountAsync(
                "select count(*) from decisions where payment_id not in (select payment_id from uncounted) "
                + $"and payment_id = '{id}'") == 1);
        }

        return ring;
    }

    private async Task<IReadOnlyList<QueuedEvent>> FindAlertsAsync(string name) =>
        [.. (await fixture.ReadAlertsAsync())
            .Where(alert => alert.PaymentId?.StartsWith(name + "-", StringComparison.Ordinal) == true)];

    private async Task<DecisionResponse> AssessAsync(AssessRequest request, HttpClient? client = null)
    {
        var response = await (client ?? _client).PostAsJsonAsync("/v1/assess", request, _json);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<DecisionResponse>(_json))!;
    }

    private async Task<DecisionResponse> DecisionAsync(string paymentId) =>
        (await _client.GetFromJsonAsync<DecisionResponse>($"/v1/decisions/{paymentId}", _json))!;

    private async Task<HttpStatusCode> PostAsync(string path, object body) =>
        (await _client.PostAsJsonAsync(path, body)).StatusCode;

    private async Task<long> CountAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.QuerySingleAsync<long>(sql);
    }
}
