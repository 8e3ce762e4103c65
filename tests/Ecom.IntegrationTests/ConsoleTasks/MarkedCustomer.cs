using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Infrastructure;
using Ecom.Import.Customers;
using Ecom.IntegrationTests.Connectors;
using Ecom.Testing;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A customer who uses every service, and each of whose ids and texts carries a mark.</summary>
internal sealed class MarkedCustomer(DemoShop shop)
{
    public const string Prefix = "zqm";

    private const string Product = "p-0001";

    private readonly ShopApi _api = shop.WithKey("admin");
    private readonly string _mark = $"{Prefix}{Guid.NewGuid():N}"[..11];

    public string Id => this["customer"];

    /// <summary>The values that were sent, and the hashes that Ecom made of them, by name.</summary>
    public Dictionary<string, string> Values { get; } = [];

    public string TraceId { get; } = $"{ActivityTraceId.CreateRandom()}";

    /// <summary>The name of the customer's audience and campaign.</summary>
    public string ListName { get; } = DemoShop.NewId("Region");

    private string Email => $"{this["email"]}@{this["domain"]}.example";

    private string this[string name] => Values[name] = _mark + name;

    public async Task CreateAsync(bool isFraud)
    {
        await _api.PutAsync(
            "ingestion", "/v1/shop", (await _api.GetAsync("ingestion", "/v1/shop")).With("storeContacts", true));
        await BrowseAsync();
        await BuyAsync();
        await CallAsync("fraud", "labels", new { paymentId = this["payment"], fraud = isFraud });
        await (isFraud ? Task.CompletedTask : JoinCampaignAsync());
        await FailMessageAsync();
        foreach (var (service, path) in new[]
        {
            ("profiling", $"customers/{Id}/profile"), ("feature-store", $"features/visitor/{this["browser"]}"),
            ("analytics", $"customers/{Id}/timeline"),
        })
        {
            // These traces are not indexed by the customer, so they survive the erasure.
            await CallAsync(service, path, traceId: $"{ActivityTraceId.CreateRandom()}");
        }

        var log = new
        {
            TraceId,
            timeUnixNano = $"{TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds()}000000",
            severityNumber = 17,
            body = new { stringValue = $"The checkout of {Id} was slow" },
        };
        var scopeLogs = new[] { new { logRecords = new[] { log } } };
        await _api.PostAsync("console", "/v1/logs", new { resourceLogs = new[] { new { scopeLogs } } });
        await CallAsync("ingestion", "customers/contacts", new { customerIds = new[] { Id } });
        AddPlainHashes();
    }

    // Ids keep only the start of a hash.
    [SuppressMessage("Security", "CA5351", Justification = "The test searches for hashes that must not be stored.")]
    private void AddPlainHashes()
    {
        foreach (var (name, value) in Values.Append(new("address", Email)).ToArray())
        {
            var bytes = Encoding.UTF8.GetBytes(value);
            Values[$"plain SHA-256 of {name}"] = Convert.ToHexStringLower(SHA256.HashData(bytes))[..16];
            Values[$"plain MD5 of {name}"] = Convert.ToHexStringLower(MD5.HashData(bytes))[..16];
        }
    }

    private async Task BrowseAsync()
    {
        var consents = new[] { new { purpose = "marketing", granted = true, source = this["form"] } };
        await SendAsync(
            new { type = "page", anonymousId = this["browser"], properties = new { path = $"/{this["page"]}" } },
            Track("Products Searched", new { query = this["search"] }, isSignedIn: false),
            Track("Product Viewed", new { product_id = Product }, isSignedIn: false),
            new
            {
                type = "identify",
                userId = Id,
                anonymousId = this["browser"],
                messageId = $"identify-{Id}",
                traits = new
                {
                    Email, name = this["name"], phone = this["phone"], address = $"1 {this["street"]} Road",
                    city = this["city"], region = ListName, consents,
                },
            },
            Track("Quiz Answered", new { answer = this["property"] }));

        // Only some responses are kept as samples.
        var list = await Eventually.ReadAsync(
            async () =>
            {
                await CallAsync("recommendation", $"recommendations?placement=home&customerId={Id}");
                using var export = await _api.SendAsync(HttpMethod.Get, "recommendation", $"/v1/customers/{Id}/export");
                return JsonNode.Parse(await export.Content.ReadAsStringAsync())!["servedLists"]?[0];
            },
            served => served is not null);
        var click = new { product_id = Product, recommendation_id = $"{list!["recommendationId"]}" };
        await SendAsync(Track("Recommendation Clicked", click), Track("Product Added", new { product_id = Product }));
    }

    private async Task BuyAsync()
    {
        var (order, payment) = (this["order"], this["payment"]);
        await CallAsync("fraud", "assess", new
        {
            paymentId = payment, orderId = order, customerId = Id, amount = 2_500, currency = "GBP", Email,
            cardFingerprint = this["card"], deviceId = this["device"], billingAddress = $"1 {this["street"]} Road",
        });

        // Only fraud knows whose payment this is.
        var paymentId = $"{payment}-2";
        await CallAsync("fraud", "assess", new { paymentId, customerId = Id, amount = 500, currency = "GBP" });
        await SendAsync(Report("Payment Disputed", new { payment_id = paymentId, reason = "product_not_received" }));
        var products = new[] { new { product_id = Product, price = 12.5, quantity = 2 } };
        await SendAsync(
            Track("Order Completed", new { order_id = order, coupon = this["coupon"], products }),
            Track(
                "Payment Attempted",
                new { payment_id = payment, order_id = order, amount = 25, Email, card_fingerprint = this["card"] }));
        await SendAsync(
            Track("Order Refunded", new { order_id = order, refund_id = this["refund"], total = 5 }),
            Report("Payment Disputed", new { payment_id = payment, reason = this["dispute"] }));
        object[] batch =
        [
            Track("Product Viewed", new { category = this["rejected"] }),
            Report("Order Refunded", new { order_id = order, coupon = this["unreadable"] }),
        ];
        Assert.Equal(2, (int)(await CallAsync("ingestion", "batch", new { batch }))["rejected"]!);
        await Eventually.ReadAsync(
            () => _api.GetAsync("fraud", $"/v1/customers/{Id}/export"), data => data["labels"]!.AsArray().Count > 1);
        await CallAsync("fraud", "cases", new { caseId = Guid.NewGuid(), customerId = Id, note = this["note"] });
        await CallAsync(
            "fraud", "cases", new { caseId = Guid.NewGuid(), deviceId = this["device"], note = this["remark"] });

        // An import names a guest, and their messages, by a plain hash of their address.
        var derived = DerivedIds.FromEmail(Email);
        await SendAsync(new { type = "identify", userId = derived, messageId = $"orders-{derived}" });

        var events = (await CallAsync("ingestion", $"customers/{Id}/export"))["events"]!.AsArray();
        var paid = events.Single(one => $"{one!["kind"]}" == "PaymentAttempted")!["body"]!;
        (Values["email hash"], Values["card hash"]) = ((string)paid["emailHash"]!, (string)paid["cardHash"]!);
    }

    private async Task JoinCampaignAsync()
    {
        var saved = await CallAsync(
            "profiling",
            "audiences",
            new { name = ListName, purpose = "marketing", condition = $"region == \"{ListName}\"" });
        var audienceId = $"{saved["audience"]!["audienceId"]}";
        await Eventually.ReadAsync(
            () => _api.GetAsync("profiling", $"/v1/audiences/{audienceId}"),
            audience => audience["filledAt"] is not null && (int?)audience["size"] == 1);
        await CallAsync("recommendation", "recommendations/export", new { audienceId });
        await CallAsync("profiling", "campaigns", new { name = ListName, audienceId, windowDays = 14 });
    }

    private async Task FailMessageAsync()
    {
        var broker = new ConnectionFactory { Uri = new RabbitMqServer(shop.Instance, management: false).Address };
        await using var connection = await broker.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(new CreateChannelOptions(true, true));
        var body = JsonSerializer.SerializeToUtf8Bytes(new { message = new { customerId = Id } });
        await channel.BasicPublishAsync("", "profiling-live", true, new BasicProperties(), body);
    }

    private static object Report(string name, object properties) => new { type = "track", @event = name, properties };

    private object Track(string name, object properties, bool isSignedIn = true) => new
    {
        type = "track",
        @event = name,
        userId = isSignedIn ? Id : null,
        anonymousId = this["browser"],
        context = new { sessionId = this["session"], device = new { id = this["device"] } },
        properties,
    };

    private async Task SendAsync(params object[] batch)
    {
        var result = await CallAsync("ingestion", "batch", new { batch });
        Assert.True((int)result["accepted"]! == batch.Length, $"{result}");
    }

    // Every request is sampled.
    private async Task<JsonNode> CallAsync(string service, string path, object? body = null, string? traceId = null)
    {
        var parent = ("traceparent", $"00-{traceId ?? TraceId}-{ActivitySpanId.CreateRandom()}-01");
        using var response = await _api.SendAsync(
            body is null ? HttpMethod.Get : HttpMethod.Post, service, $"/v1/{path}", body, parent);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{service} {path}: {text}");
        return JsonNode.Parse(response.Content.Headers.ContentType?.MediaType == "application/json" ? text : "{}")!;
    }
}
