using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text.Json.Nodes;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;
using Ecom.Hosting.Keys;
using Ecom.Ingestion.Connectors.Holds;
using Ecom.IntegrationTests.Connectors;
using Ecom.Storage.Customers;
using Ecom.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Connectors.VendorSamples;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A shop without a programmer has its suspicious orders held, and releases them in the console.</summary>
[Trait("Length", "Long")]
public sealed class OrderHoldTests(EmptyShop shop) : IClassFixture<EmptyShop>, IAsyncLifetime
{
    private readonly long _id = NewId();
    private readonly DateTime _placedAt = DateTime.UtcNow;
    private VendorMock _mock = null!;
    private TestConnector _connector = null!;

    private HttpClient Ingestion { get; } = new()
    {
        BaseAddress = shop.GetAddress("ingestion"),
        DefaultRequestHeaders = { { "X-Api-Key", ApiKeyFile.Read(shop.Instance)["admin"] } },
    };

    private ShopApi Admin => shop.As(Roles.Admin);

    private bool IsShopify => _mock is ShopifyMock;

    private string Number => IsShopify ? $"#{_id}" : $"W{_id}";

    private JsonNode InShop => _mock.List("orders").Single(order => (long)order["id"]! == _id);

    private string ShopState => IsShopify
        ? $"{InShop["holds"]?.ToJsonString()} {InShop["tags"]?.ToJsonString()}".Replace('"', '\'')
        : $"{InShop["status"]} {InShop["meta_data"]?[0]!["value"]}";

    // A list holds the buyer, so that the tests do not depend on the default rules.
    public async Task InitializeAsync()
    {
        var (name, value) = ($"watched_{_id}", $"buyer{_id}@shop.example");
        await Admin.PostAsync(
            "fraud", "/v1/lists", new { name, entity = "email", action = "Review", description = "Watched buyers" });
        await Admin.PostAsync("fraud", $"/v1/lists/{name}/entries", new { value, reason = "Watched" });
        await shop.Services.SettleAsync();
    }

    public async Task DisposeAsync()
    {
        await Admin.DeleteAsync("ingestion", _connector.Path);
        Ingestion.Dispose();
        await _mock.DisposeAsync();
    }

    [Theory]
    [InlineData(true, "['ecom-fraud-review'] ['ecom-fraud-review']", "[] []", 4)]
    [InlineData(false, "on-hold held", "processing cleared", 3)]
    public async Task An_order_is_held_and_released_once_despite_a_missing_permission_rate_limits_and_a_restart(
        bool isShopify, string held, string released, int writes)
    {
        await ConnectAsync(isShopify, holdOrders: false);
        (_mock as WooCommerceMock)?.CanWrite = false;
        (_mock as ShopifyMock)?.Denied["fulfillmentOrderHold"] = "Access denied for fulfillmentOrderHold field.";
        var caseId = await PlaceAsync(CreateOrder());
        Assert.Null(await ReadHoldAsync());

        await using var owner = await shop.OpenAsync(Roles.Admin, $"/connectors/{_connector.Id}");
        await owner.Button("Hold suspicious orders").ClickAsync();
        await owner.SubmitAsync();
        await owner.SeeAsync("An order could not be held or released");
        await using var analyst = await shop.OpenAsync(Roles.Fraud, $"/fraud/cases/{caseId}");
        var card = analyst.Card("Orders in your shop");
        await analyst.SeeAsync(isShopify ? "write_merchant_managed_fulfillment_orders" : "Read/Write", card);

        _mock.Intercept = Throttle;
        (_mock as WooCommerceMock)?.CanWrite = true;
        (_mock as ShopifyMock)?.Denied.Clear();
        await owner.Button("Pull now").ClickAsync();
        await analyst.SeeAsync("status 429", card);
        Assert.Equal(0, _mock.Writes);

        (_mock.LosesResponses, _mock.Intercept) = (true, null);
        await Eventually.BeTrueAsync(() => Task.FromResult(_mock.Writes > 0));
        await shop.Services.RestartAsync("ingestion");
        _mock.LosesResponses = false;
        await _connector.PostAsync("/pull");
        await analyst.SeeAsync("Put on hold", card);
        Assert.Equal(held, ShopState);

        await UpdateAsync(InShop);
        var order = await Admin.GetAsync("ingestion", $"/v1/orders/{Uri.EscapeDataString(Number)}");
        Assert.Equal("placed", $"{order["status"]}");

        await analyst.Button("Genuine").First.ClickAsync();
        await analyst.SubmitAsync();
        await WaitForAsync("released");
        await analyst.GoToAsync($"/fraud/cases/{caseId}");
        await analyst.SeeAsync("Released", card);
        Assert.Equal((released, writes), (ShopState, _mock.Writes));
    }

    [Theory]
    [InlineData(true, "['staff'] []")]
    [InlineData(false, "on-hold cleared")]
    public async Task A_hold_of_the_staff_outlasts_the_verdict(bool isShopify, string expected)
    {
        await ConnectAsync(isShopify);
        var caseId = await PlaceAsync(CreateOrder());
        await WaitForAsync("held");
        if (isShopify)
        {
            await UpdateAsync(InShop.With("holds", new JsonArray("ecom-fraud-review", "staff")));
        }
        else
        {
            // The order is on hold again before Ecom reads it, so only the webhook shows the change.
            await _connector.SendAsync("order.updated", InShop.With("status", "processing"));
            await WaitForAsync("not_held");
        }

        await _connector.ChangeAsync(new { holdOrders = false });
        await CloseAsync(caseId, "false_positive");

        Assert.Matches("someone else", $"{(await WaitForAsync("released"))["detail"]}");
        Assert.Equal(expected, ShopState);
    }

    [Theory]
    [InlineData(true, " ['ecom-fraud-review']")]
    [InlineData(false, "completed flagged")]
    public async Task A_shipped_order_is_only_tagged(bool isShopify, string expected)
    {
        await ConnectAsync(isShopify);

        await PlaceAsync(CreateOrder().With("fulfillment_status", "fulfilled").With("status", "completed"));

        Assert.Matches("already", $"{(await WaitForAsync("not_held"))["detail"]}");
        Assert.Equal(expected, ShopState);
    }

    [Theory]
    [InlineData("confirmed_fraud")]
    [InlineData("inconclusive")]
    public async Task An_order_stays_held_until_each_of_its_payments_is_genuine(string outcome)
    {
        JsonNode Sale(int amount) => new JsonObject { ["id"] = _id + amount, ["amount"] = amount }
            .With("kind", "sale").With("status", "success").With("created_at", _placedAt);
        await ConnectAsync(isShopify: true);
        var caseId = await PlaceAsync(CreateOrder().With("transactions", new JsonArray(Sale(4), Sale(6))), payments: 2);
        await WaitForAsync("held");

        await CloseAsync(caseId, outcome);
        await Admin.PostAsync("fraud", "/v1/labels", new { paymentId = $"shopify-{_id}", fraud = false });
        var orders = await Admin.PostAsync("fraud", HeldOrderSearch.Path, new HeldOrderSearch([Number]));
        Assert.True((bool)orders.AsArray().Single(one => $"{one!["orderId"]}" == Number)!["isHeld"]!);

        var paymentId = $"shopify-transaction-{_id + 6}";
        await Admin.PostAsync("fraud", "/v1/labels", new { paymentId, fraud = false });
        await WaitForAsync("released");

        await shop.WithKey("admin").PostAsync("ingestion", $"/v1/customers/{_id}/erase");
        Assert.Null(await ReadHoldAsync());
    }

    [Fact]
    public async Task An_order_that_is_named_and_sent_late_is_held_and_then_causes_no_calls_to_fraud()
    {
        await ConnectAsync(isShopify: false);
        var (paymentId, email) = ($"checkout-{_id}", $"buyer{_id}@shop.example");
        await Admin.PostAsync("fraud", "/v1/assess", new { paymentId, email, amount = 9_000, currency = "GBP" });
        await shop.Services.SettleAsync();
        await Admin.PostAsync("fraud", $"/v1/decisions/{paymentId}/bank-result", new { orderId = Number });
        await shop.Services.SettleAsync();

        // The order's own payment is allowed, so fraud has nothing new to say when the order arrives.
        await UpdateAsync(CreateOrder().With("billing", null).With("total", 80).With("shipping_total", 70));
        await shop.Services.SettleAsync();
        Assert.Equal("on-hold held", ShopState);

        var routes = new ConcurrentBag<object?>();
        var fraud = shop.Services["fraud"].Services.GetRequiredService<IMeterFactory>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == fraud && instrument.Name == "aspnetcore.routing.match_attempts")
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<long>(
            (_, _, tags, _) => routes.Add(tags.ToArray().FirstOrDefault(tag => tag.Key == "http.route").Value));
        listener.Start();
        await JobCycle.RunAsync<HoldJob>(shop.Services["ingestion"]);
        Assert.DoesNotContain(HeldOrderSearch.Path, routes);

        await Admin.PostAsync("fraud", $"/v1/decisions/{paymentId}/bank-result", new { succeeded = false });
        await shop.Services.SettleAsync();
        Assert.Equal("processing cleared", ShopState);
        Assert.Contains(HeldOrderSearch.Path, routes);
    }

    [Fact]
    public async Task An_order_and_its_charge_are_one_payment_that_an_early_fraud_warning_holds()
    {
        await ConnectAsync(isShopify: false);
        await using var mock = new StripeMock();
        var stripe = await TestConnector.CreateAsync(Ingestion, mock);
        var now = new DateTimeOffset(_placedAt).ToUnixTimeSeconds();

        // A small amount could be held as part of another test's card testing.
        await stripe.SendAsync("charge.succeeded", Charge(_id).With("created", now).With("amount", 8_000));
        await UpdateAsync(CreateOrder().With("billing", null).With("transaction_id", $"ch_{_id}")
            .With("total", 80).With("shipping_total", 70));
        var joined = await Eventually.ReadAsync(
            async () => await FindPaymentsAsync(Number) is [{ } one]
                ? await Admin.GetAsync("fraud", $"/v1/decisions/{one["paymentId"]}")
                : null,
            decision => decision?["reportedBy"]?.AsArray().Count == 2);
        Assert.True($"{joined!["decision"]}" == "Allow", $"{joined["reasons"]}");

        await stripe.SendAsync("radar.early_fraud_warning.created", FraudWarning(_id).With("created", now));

        await WaitForAsync("held");

        await stripe.SendAsync("charge.dispute.created", JsonNode.Parse($$"""
            {"id":"dp_{{_id}}","object":"dispute","charge":"ch_{{_id}}","created":{{now}},"amount":8000,
             "currency":"gbp","is_charge_refundable":false,"reason":"fraudulent","status":"prevented"}
            """)!);

        await Eventually.ReadAsync(
            () => Admin.GetAsync("fraud", $"/v1/disputes?paymentId=ch_{_id}"),
            found => found["items"]!.AsArray().Any(one => $"{one!["status"]}" == "refunded"));
        var payment = Assert.Single(await FindPaymentsAsync(Number));
        Assert.True((bool?)payment!["fraud"]);
        Assert.Equal(("Allow", "on-hold held"), ($"{payment["decision"]}", ShopState));
    }

    [Theory]
    [InlineData(true, 5)]
    [InlineData(false, 11)]
    public async Task The_default_rules_hold_an_order_after_a_run_of_gift_cards_or_declines(bool isShopify, int earlier)
    {
        await ConnectAsync(isShopify);
        for (var i = earlier; i >= 0; i--)
        {
            var order = CreateOrder(i);
            if (isShopify)
            {
                order["line_items"]![0]!.With("gift_card", true).With("price", 450);
                order.With("subtotal_price", 450).With("total_price", 450).With("browser_ip", "81.2.69.142")
                    .With("email", $"cards+{i}@gmail.com");
            }
            else
            {
                order["billing"]!["email"] = $"tester{i}@shop.example";
                (i > 0 ? order.Unpaid("failed") : order).With("customer_ip_address", "89.160.20.112");
            }

            await UpdateAsync(order);
            await Eventually.ReadAsync(
                () => FindPaymentsAsync($"{order["name"] ?? order["number"]}"), all => all.Count > 0);
        }

        await WaitForAsync("held");
        var verification = new Verification(shop.Instance, TimeProvider.System)
        {
            RecheckTimeout = TimeSpan.FromMinutes(2),
        };
        Assert.Empty((await verification.RunAsync(sample: null, _ => { }, default)).Differences);
    }

    private static IResult Throttle(HttpContext http)
    {
        http.Response.Headers.RetryAfter = "1";
        return Results.StatusCode(429);
    }

    private async Task ConnectAsync(bool isShopify, bool holdOrders = true)
    {
        _mock = isShopify ? await VendorMock.StartAsync<ShopifyMock>() : await VendorMock.StartAsync<WooCommerceMock>();
        _connector = await TestConnector.CreateAsync(Ingestion, _mock);
        await _connector.ChangeAsync(new { _mock.Url, _mock.ApiKey, _mock.ApiSecret, holdOrders });
        await _connector.WaitAsync();
    }

    private JsonNode CreateOrder(int minutesAgo = 0)
    {
        var (id, at) = (_id + minutesAgo, _placedAt.AddMinutes(-minutesAgo));
        return IsShopify
            ? ShopifyOrder(id).With("created_at", at).With("updated_at", at)
            : WooOrder(id).PlacedAt($"{at:s}");
    }

    private async Task<JsonArray> FindPaymentsAsync(string order) =>
        (await Admin.GetAsync("fraud", $"/v1/decisions?search={Uri.EscapeDataString(order)}")).AsArray();

    private async Task UpdateAsync(JsonNode order)
    {
        _mock.Put("orders", order);
        await _connector.SendAsync(IsShopify ? "orders/updated" : "order.updated", order);
        await _connector.WaitAsync();
    }

    /// <returns>The id of the order's case.</returns>
    private async Task<string> PlaceAsync(JsonNode order, int payments = 1)
    {
        await UpdateAsync(order);
        var found = await Eventually.ReadAsync(
            () => FindPaymentsAsync(Number), all => all.Count(one => one!["caseId"] is not null) == payments);
        return $"{found[0]!["caseId"]}";
    }

    private Task<JsonNode> CloseAsync(string caseId, string outcome) =>
        Admin.PostAsync("fraud", $"/v1/cases/{caseId}/close", new { outcome });

    private async Task<JsonNode?> ReadHoldAsync() =>
        (await Admin.GetAsync("ingestion", $"/v1/order-holds?orderId={Uri.EscapeDataString(Number)}"))
            .AsArray().SingleOrDefault();

    private async Task<JsonNode> WaitForAsync(string state) =>
        (await Eventually.ReadAsync(ReadHoldAsync, hold => (string?)hold?["state"] == state))!;
}
