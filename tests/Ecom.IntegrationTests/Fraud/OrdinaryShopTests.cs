using System.Net;
using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests a shop with default settings: the default rules and typical checkout requests.</summary>
public sealed class OrdinaryShopTests(DefaultFixture fixture) : IClassFixture<DefaultFixture>
{
    private readonly DateTimeOffset _now = DateTimeOffset.FromUnixTimeMilliseconds(
        TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());

    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);

    [Fact]
    public async Task New_customers_from_one_office_are_all_allowed()
    {
        for (var i = 0; i < 12; i++)
        {
            var mine = $"office-{i}";
            var response = await AssessAsync(new
            {
                paymentId = mine, customerId = mine, deviceId = mine, cardFingerprint = mine, ip = "203.0.113.80",
                email = $"{mine}@example.com", billingAddress = $"{mine} Street", shippingAddress = $"{mine} Street",
                amount = 3_000 + (131 * i), currency = "GBP", attemptedAt = _now.AddMinutes(-120 + (10 * i)),
            });
            Assert.Equal((mine, "Allow"), (mine, response.GetProperty("decision").GetString()));
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(60)]
    public async Task Accounts_on_one_device_are_held_whether_or_not_a_batch_has_timestamps(int secondsBetween)
    {
        var name = $"batch{secondsBetween}";
        var payments = Enumerable.Range(0, 8).Select(i => FraudFixture.Payment(
            $"{name}-{i}", $"{name}-c{i % 4}", $"{name}-d", _now.AddSeconds(secondsBetween * (i - 8))) with
        {
            CardHash = $"{name}-card{i % 2}",
        });
        foreach (var payment in payments)
        {
            await fixture.PublishAsync(payment.EventId, payment);
            if (secondsBetween > 0)
            {
                await DecidedAsync(payment.PaymentId);
            }
        }

        var decisions = new List<string?>();
        for (var i = 0; i < 8; i++)
        {
            decisions.Add((await DecidedAsync($"{name}-{i}")).GetProperty("decision").GetString());
        }

        // For simultaneous payments, the bus may deliver those of the first two customers before all others.
        Assert.InRange(decisions.Count(decision => decision == "Review"), secondsBetween > 0 ? 6 : 4, 6);
    }

    [Theory]
    [InlineData(3, "Review")]
    [InlineData(2, "Allow")]
    public async Task A_customer_who_returns_everything_is_sent_to_review(int sentBack, string decision)
    {
        var customer = $"returns-{sentBack}";
        for (var i = 0; i < 3; i++)
        {
            var at = _now.AddDays(-60 + (10 * i));
            var payment = FraudFixture.Payment($"{customer}-{i}", customer, customer, at);
            await fixture.PublishAsync(payment.EventId, payment);
            await DecidedAsync(payment.PaymentId);
            if (i < sentBack)
            {
                await RefundAsync(payment, at.AddDays(5));
            }
        }

        await WaitForRefundsAsync(customer, sentBack);
        var response = await AssessAsync(new
        {
            paymentId = $"{customer}-next", customerId = customer, deviceId = customer,
            amount = 5_000, currency = "GBP", attemptedAt = _now,
        });

        Assert.Equal(decision, response.GetProperty("decision").GetString());
    }

    [Fact]
    public async Task A_former_guest_is_not_treated_as_a_new_customer()
    {
        var at = _now.AddDays(-9);
        await fixture.PublishAsync(Guid.NewGuid(), new OrderPlaced
        {
            EventId = Guid.NewGuid(),
            OrderId = "guest-order",
            AnonymousId = "guest-browser",
            Lines = [],
            Total = FraudFixture.Payment("guest", "guest", "guest", at).Amount,
            Source = new Source(),
            PlacedAt = at,
            ReceivedAt = at,
            PartitionKey = "guest-order",
        });
        await fixture.PublishAsync(Guid.NewGuid(), new CustomerIdentified
        {
            EventId = Guid.NewGuid(),
            CustomerId = "once-guest",
            AnonymousId = "guest-browser",
            Source = new Source(),
            IdentifiedAt = _now.AddDays(-3),
            ReceivedAt = _now,
            PartitionKey = "once-guest",
        });

        var tries = 0;
        await Eventually.ReadAsync(
            () => AssessAsync(new
            {
                paymentId = $"guest-{tries++}", customerId = "once-guest", amount = 5_000, currency = "GBP",
                attemptedAt = _now,
            }),
            response => response.GetProperty("features").GetProperty("customer_is_new").GetDouble() == 0);
    }

    [Theory]
    [InlineData("{\"paymentId\":", HttpStatusCode.BadRequest)]
    [InlineData("[]", HttpStatusCode.BadRequest)]
    [InlineData("""{"goods":[{"\ud83d":1}]}""", HttpStatusCode.BadRequest)]
    [InlineData("", HttpStatusCode.BadRequest)]
    [InlineData(null, HttpStatusCode.RequestEntityTooLarge)]
    public async Task An_unreadable_body_is_rejected(string? body, HttpStatusCode status)
    {
        using var content = new StringContent(
            body ?? $"{{\"orderId\":\"{new string('x', 70_000)}\"}}", mediaType: new("application/json"));

        Assert.Equal(status, (await _client.PostAsync("/v1/assess", content)).StatusCode);
    }

    [Fact]
    public async Task The_OpenAPI_document_describes_the_assess_request()
    {
        var document = await _client.GetFromJsonAsync<JsonElement>("/openapi/v1.json");

        var request = document.GetProperty("paths").GetProperty("/v1/assess").GetProperty("post");
        Assert.EndsWith(nameof(AssessRequest), request.GetProperty("requestBody").GetProperty("content")
            .GetProperty("application/json").GetProperty("schema").GetProperty("$ref").GetString());
    }

    private async Task<JsonElement> AssessAsync(object payment)
    {
        var response = await _client.PostAsJsonAsync("/v1/assess", payment);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }

    private Task RefundAsync(PaymentAttempted payment, DateTimeOffset at)
    {
        var refund = new OrderRefunded
        {
            EventId = Guid.NewGuid(),
            RefundId = $"refund-{payment.PaymentId}",
            OrderId = payment.OrderId,
            CustomerId = payment.CustomerId,
            Lines = [],
            Total = payment.Amount,
            RefundedAt = at,
            ReceivedAt = at,
            PartitionKey = payment.PartitionKey,
        };
        return fixture.PublishAsync(refund.EventId, refund);
    }

    private Task WaitForRefundsAsync(string customer, int count) => Eventually.BeTrueAsync(async () =>
        (await _client.GetFromJsonAsync<JsonElement>($"/v1/features/customer/{customer}"))
            .GetProperty("features").GetProperty("customer_refunds_365d").GetDouble() == count);

    private async Task<JsonElement> DecidedAsync(string payment)
    {
        await Eventually.BeTrueAsync(async () =>
            (await _client.GetAsync($"/v1/decisions/{payment}")).StatusCode == HttpStatusCode.OK);
        return await _client.GetFromJsonAsync<JsonElement>($"/v1/decisions/{payment}");
    }
}
