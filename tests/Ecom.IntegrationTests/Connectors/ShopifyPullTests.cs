using System.Net;
using System.Text.Json.Nodes;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.AspNetCore.Http;
using Xunit;
using static Ecom.IntegrationTests.Connectors.VendorSamples;

namespace Ecom.IntegrationTests.Connectors;

[Collection(nameof(ConnectorFixture))]
public sealed class ShopifyPullTests(ConnectorFixture fixture) : ConnectorTest<ShopifyMock>(fixture)
{
    [Fact]
    public async Task Pulls_alone_load_the_history_and_then_follow_changes_with_a_renewed_token()
    {
        await Connector.ChangeAsync(new { webhookSecret = "" });
        PutOrders();
        Mock.Put("products", ShopifyProduct(Id));
        Mock.Put("locations", new JsonObject { ["id"] = 1, ["name"] = "Leeds" });
        Mock.Put("inventory_levels", ShopifyLevel(Id, location: 1, units: 9, day: 1));
        Mock.Put("inventory_items", new JsonObject { ["id"] = Id + 2, ["cost"] = "4.50" });
        Mock.Put("customers", new JsonObject { ["id"] = Id + 9, ["email"] = $"new{Id}@shop.example" }
            .With("updated_at", $"{Day(1)}Z"));

        Assert.Equal("connected", (string?)(await Connector.PullAsync())["status"]);

        var product = await ReadAsync($"/v1/products/s{Id}");
        Assert.Equal(9, (int)product["stockByLocation"]!["Leeds"]!);
        Assert.Matches("450", product["cost"]!.ToJsonString());
        Assert.Contains($"{Id + 9}", await ReadLogAsync("CustomerIdentified", "customerId"));

        var now = Fixture.Clock.Now.AddMinutes(-1);
        Mock.Token = "token-2";
        Mock.Put("orders", ShopifyOrder(Id + 5).With("updated_at", now));
        Mock.Put("events", new JsonObject { ["id"] = 1, ["subject_id"] = Id, ["created_at"] = now });
        Mock.Queries.Clear();
        Advance(TimeSpan.FromMinutes(5));

        var backfill = await ReadLogAsync("OrderPlaced", "backfill");
        Assert.Equal([true, true, true, true, true, false], backfill.Select(value => value == "true"));
        Assert.False((bool)(await ReadAsync($"/v1/products/s{Id}"))["active"]!);
        Assert.Equal((1, 1, 0), (CountQueries("orders("), CountQueries("order("), CountQueries("bulk")));
    }

    [Fact]
    public async Task A_product_that_the_online_store_does_not_show_is_for_sale_but_not_listed()
    {
        var shown = ShopifyProduct(Id);
        shown["variants"]![0]!.With("inventory_policy", "continue");
        Mock.Put("products", shown);
        Mock.Put("products", ShopifyProduct(Id + 10).With("status", "unlisted"));
        Mock.Put("products", ShopifyProduct(Id + 20).With("published_at", null));
        Mock.Put("products", ShopifyProduct(Id + 30).With("seo_hidden", new JsonObject { ["value"] = "1" }));

        await Connector.PullAsync();

        for (var at = 0; at < 4; at++)
        {
            var product = await ReadAsync($"/v1/products/s{Id + (10 * at)}");
            Assert.Equal(
                at == 0 ? "true true true" : "true false false",
                $"{product["active"]} {product["listed"]} {product["backordersAllowed"]}");
        }
    }

    [Fact]
    public async Task A_loaded_history_requests_the_first_models()
    {
        await PausedJob.BeginAsync(Fixture.Service, "first-training");
        await Fixture.Database.ExecuteAsync("delete from training_requests", null, default);

        await Connector.PullAsync();
        Advance(TimeSpan.Zero);

        await Eventually.BeTrueAsync(() =>
            Fixture.Database.ExecuteScalarAsync<bool>("select exists (select from training_requests)", null, default));
    }

    [Theory]
    [InlineData(429)]
    [InlineData(503)]
    public async Task A_pull_waits_as_long_as_it_is_told_and_continues_with_the_same_page(int status)
    {
        PutOrders();
        var times = new List<DateTimeOffset>();
        Mock.BulkStatus = "FAILED";
        Mock.InterceptQuery = (query, response) =>
        {
            times.AddRange(HasCursor(query) ? [Fixture.Clock.Now] : []);
            response.Headers.RetryAfter = "2.0";
            return times.Count == 1 ? Results.StatusCode(status) : null;
        };
        await Connector.ChangeAsync(new { Mock.Url, Mock.ApiKey, Mock.ApiSecret });
        await Eventually.ReadAsync(() => Connector.GetAsync(), one => one["pull"]!["nextAt"] is not null);

        Advance(TimeSpan.FromSeconds(2));

        await Eventually.ReadAsync(() => ReadLogAsync("OrderPlaced", "orderId"), orders => orders.Count == 5);
        Assert.Equal(TimeSpan.FromSeconds(2), times[1] - times[0]);
        Assert.Equal(4, CountQueries("orders(first: 250"));
        Assert.Matches("bulk export of orders failed .FAILED TIMEOUT", await ReadWarningsAsync());
    }

    [Theory]
    [InlineData(1, 5, 0)]
    [InlineData(int.MaxValue, 2, 1)]
    public async Task An_optional_list_restarts_once_if_its_cursor_is_rejected(int failures, int read, int warnings)
    {
        for (var i = 0; i < 5; i++)
        {
            Mock.Put("customers", new JsonObject { ["id"] = Id + i, ["email"] = $"new{Id + i}@shop.example" }
                .With("updated_at", $"{Day(1)}Z"));
        }

        Mock.BulkStatus = "FAILED";
        Mock.InterceptQuery = (query, _) => HasCursor(query) && failures-- > 0
            ? Results.Json(new { errors = new[] { new { message = "Invalid cursor" } } })
            : null;

        await Connector.PullAsync();

        Assert.Equal(warnings, (await ReadWarningsAsync()).Split("Shopify says: Invalid cursor").Length - 1);
        Assert.Equal(read, (await ReadLogAsync("CustomerIdentified", "customerId")).Count);
    }

    [Theory]
    [InlineData("client-id")]
    [InlineData(null)]
    public async Task Revoked_credentials_stop_only_the_pull_and_new_ones_fill_the_gap(string? clientId)
    {
        Mock.ApiKey = clientId;
        await Connector.PullAsync();
        Mock.ApiSecret = "replaced";
        Mock.Put("orders", ShopifyOrder(Id + 1).With("updated_at", Fixture.Clock.Now));
        Advance(TimeSpan.FromDays(3));

        Assert.Matches("wrong or revoked", (string?)(await Connector.WaitAsync())["pull"]!["error"]);
        await Connector.SendAsync("orders/create", ShopifyOrder(Id));
        Assert.Equal([$"#{Id}"], await ReadLogAsync("OrderPlaced", "orderId"));

        await Connector.PullAsync();
        Assert.Equal([$"#{Id}", $"#{Id + 1}"], await ReadLogAsync("OrderPlaced", "orderId"));
    }

    [Theory]
    [InlineData(6, "2026-10", "^$")]
    [InlineData(7, "2026-10", "^Ecom uses version 2026-10 .* ends in October 2027. Upgrade Ecom before then.$")]
    [InlineData(11, "2027-01", "^Shopify no longer supports version 2026-10 .* with version 2027-01. [^.]*.$")]
    public async Task The_connector_warns_once_when_its_version_ends(int month, string version, string warning)
    {
        (Mock.Date, Mock.Version) = (new(2027, month, 15), version);

        await Connector.PullAsync();

        Assert.Matches(warning, await ReadWarningsAsync());
    }

    [Theory]
    [InlineData("COMPLETED", "^$")]
    [InlineData("FAILED", "bulk export of products failed")]
    public async Task A_variant_has_its_own_image_in_a_bulk_operation_and_on_a_page(string bulk, string warning)
    {
        var product = ShopifyProduct(Id);
        product["variants"]![0]!.With("image", "https://shop.example/red.jpg");
        Mock.Put("products", product);
        Mock.BulkStatus = bulk;

        await Connector.PullAsync();

        Assert.Equal("https://shop.example/red.jpg", (string?)(await ReadAsync($"/v1/products/s{Id}"))["imageUrl"]);
        Assert.Matches(warning, await ReadWarningsAsync());
    }

    [Fact]
    public async Task Credentials_go_only_to_the_allowed_address_that_they_were_entered_for()
    {
        await using var other = await VendorMock.StartAsync<ShopifyMock>();
        using var withDefaults = Fixture.Ingestion.Service.CreateClient("admin");
        Mock.Intercept = _ => Results.Redirect(other.Url);

        await Connector.ChangeAsync(new { Mock.Url, Mock.ApiSecret });
        using var moved = await Admin.PatchAsJsonAsync(Connector.Path, new { other.Url });
        using var local = await withDefaults.PostAsJsonAsync(
            "/v1/connectors", new { other.Vendor, other.Url, other.ApiSecret });

        Assert.Matches("redirects", (string?)(await Connector.WaitAsync())["pull"]!["error"]);
        Assert.Matches("Enter the secret again", await moved.Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.BadRequest, local.StatusCode);
        Assert.Empty(other.Requests);
    }

    [Fact]
    public async Task A_running_bulk_operation_is_awaited_and_its_result_is_read_in_parts()
    {
        Mock.BulkStatus = "RUNNING";
        for (var i = 0; i < 501; i++)
        {
            Mock.Put("orders", ShopifyOrder((Id * 10) + i).With("name", $"№{Id}-{i}"));
        }

        await Connector.ChangeAsync(new { Mock.Url, Mock.ApiKey, Mock.ApiSecret });
        await Eventually.ReadAsync(() => Connector.GetAsync(), one => one["pull"]!["nextAt"] is not null);
        Mock.BulkStatus = "COMPLETED";
        Advance(TimeSpan.FromSeconds(3));

        Assert.Equal(["2026-03-01 GBP 501 501 501000 501000"], await ReadComparisonAsync());
        Assert.Equal(("", 0), (await ReadWarningsAsync(), CountQueries("order(")));
        Assert.Equal(2, Mock.Requests.Count(path => path == "/bulk/2"));
    }

    [Fact]
    public async Task Sales_agreements_date_an_exchange_and_a_refund_despite_paging_and_throttling()
    {
        // Prices include 20% tax. M is exchanged for L on the 3rd. The cap and the shipping are refunded on the 5th.
        Mock.Points = 0;
        Mock.Put("orders", JsonNode.Parse($$"""
            {"id":{{Id}},"name":"#{{Id}}","created_at":"{{Day(1)}}Z","updated_at":"{{Day(5)}}Z","test":false,
             "financial_status":"partially_refunded","currency":"GBP","taxes_included":true,"total_tax":"23.00",
             "subtotal_price":"132.00","total_price":"138.00","total_discounts":"6.00",
             "shipping_lines":[{"price":"6.00","tax_lines":[{"rate":0.2,"price":"1.00"}]}],
             "line_items":[
               {"id":1,"sku":"M","name":"M","quantity":1,"price":"60.00","tax_lines":[{"rate":0.2,"price":"10.00"}]},
               {"id":2,"sku":"cap","name":"Cap","quantity":1,"price":"18.00","tax_lines":[{"rate":0.2,"price":"2.00"}],
                "discount_allocations":[{"amount":"6.00"}]},
               {"id":3,"sku":"L","name":"L","quantity":1,"price":"60.00","tax_lines":[{"rate":0.2,"price":"10.00"}]}],
             "refunds":[{"id":9,"transactions":[{"amount":"18.00"}]}],
             "agreements":[
               {"reason":"ORDER","at":"{{Day(1)}}Z","sales":[["SHIPPING",1,6,1],[1,1,60,10],[2,1,12,2]]},
               {"reason":"RETURN","at":"{{Day(3)}}Z","sales":[[1,-1,-60,-10],[3,1,60,10]]},
               {"reason":"REFUND","at":"{{Day(5)}}Z",
                "sales":[["ADJUSTMENT",null,0,0],["SHIPPING",null,-6,-1],[2,-1,-12,-2]]}]}
            """)!);

        await Connector.PullAsync();

        Assert.Equal(
            "1 M 1 5000 1000; 1 cap 1 1000 200; 1 shipping 0 500 100; 3 L 1 5000 1000; 3 M -1 -5000 -1000; "
            + "5 cap -1 -1000 -200; 5 shipping 0 -500 -100",
            await ReadLedgerAsync($"#{Id}"));
        Assert.Equal(["2026-03-01 GBP 1 1 6000 6000"], await ReadComparisonAsync());
        Assert.True(Mock.Throttled > 1);
    }

    [Fact]
    public async Task Webhooks_are_registered_once_and_only_trigger_a_fetch()
    {
        await Connector.PullAsync();
        await Connector.PullAsync();
        Assert.Equal(
            Enumerable.Repeat($"https://events.shop.example{Connector.Path}/webhook", 16),
            Mock.List("webhooks").Select(one => $"{one["uri"]}"));

        Mock.WebhookSecret = Mock.ApiSecret;
        Mock.Put("orders", ShopifyOrder(Id, quantity: 3));
        Mock.Put("products", ShopifyProduct(Id));
        Mock.Put("inventory_levels", ShopifyLevel(Id, location: 1, units: 4, day: 2));
        Mock.Put("customers", JsonNode.Parse($$"""
            {"id":{{Id}},"email":"buyer{{Id}}@shop.example","updated_at":"{{Day(2)}}Z",
             "email_marketing_consent":{"state":"unsubscribed","consent_updated_at":"{{Day(2)}}Z"} }
            """)!);
        await Connector.SendAsync("orders/create", ShopifyOrder(Id, quantity: 1, day: 9));
        await Connector.SendAsync("products/update", Deletion(Id));
        await Connector.SendAsync("inventory_levels/update", ShopifyLevel(Id, location: 1, units: 70, day: 9));
        await Connector.SendAsync("customers_email_marketing_consent/update", new JsonObject { ["customer_id"] = Id });

        Assert.Equal("1 mug 3 3000 0", await ReadLedgerAsync($"#{Id}"));
        Assert.Equal(4, (int)(await ReadAsync($"/v1/products/s{Id}"))["stock"]!);
        Assert.Equal([false], await Fixture.Database.QueryAsync<bool>(
            "select granted from consents where customer_id = @id", new { id = $"{Id}" }, default));
    }

    [Fact]
    public async Task The_comparison_fetches_what_pulls_missed()
    {
        PutOrders();
        await Connector.PullAsync();

        // Their update times are too old for a pull to see them.
        Mock.Put("orders", ShopifyOrder(Id + 1, quantity: 3, day: 2));
        Mock.Put("orders", ShopifyOrder(Id + 2).With("deleted", true));
        Mock.Put("orders", ShopifyOrder(Id + 5));
        Mock.Put("orders", ShopifyOrder(Id + 6).With("financial_status", "pending"));
        Mock.Put("orders", ShopifyOrder(Id + 7).With("test", true));
        await Connector.PostAsync("/pull");

        Assert.Equal(["2026-03-01 GBP 6 6 8000 8000"], await ReadComparisonAsync());
        Assert.Equal([$"#{Id + 2}"], await ReadLogAsync("OrderCancelled", "orderId"));
    }

    [Fact]
    public async Task The_comparison_corrects_an_order_whose_total_is_right_but_whose_days_are_not()
    {
        var edited = ShopifyOrder(Id, quantity: 3, day: 3);
        await Connector.SendAsync("orders/updated", edited);
        await Connector.PullAsync();
        Assert.Equal("1 mug 3 3000 0", await ReadLedgerAsync($"#{Id}"));

        Mock.Put("orders", edited.With("agreements", JsonNode.Parse($$"""
            [{"reason":"ORDER","at":"{{Day(1)}}Z","sales":[[1,1,10,0]]},
             {"reason":"ORDER_EDIT","at":"{{Day(3)}}Z","sales":[[1,2,20,0]]}]
            """)));
        await Connector.PostAsync("/pull");

        Assert.Equal("1 mug 1 1000 0; 3 mug 2 2000 0", await ReadLedgerAsync($"#{Id}"));
        Assert.Equal(["2026-03-01 GBP 1 1 3000 3000"], await ReadComparisonAsync());
    }

    [Fact]
    public async Task A_voided_order_in_the_history_is_a_sale_and_its_cancellation()
    {
        Mock.Put("orders", ShopifyOrder(Id, day: 3).With("financial_status", "voided")
            .With("cancelled_at", $"{Day(3)}Z"));
        Mock.Put("orders", ShopifyOrder(Id + 1));

        await Connector.PullAsync();

        Assert.Equal("1 mug 1 1000 0; 3 mug -1 -1000 0", await ReadLedgerAsync($"#{Id}"));
        Assert.Equal([$"#{Id}"], await ReadLogAsync("OrderCancelled", "orderId"));
        Assert.Equal(["2026-03-01 GBP 1 1 1000 1000"], await ReadComparisonAsync());
    }

    [Fact]
    public async Task Errors_quote_shopify_and_name_the_true_next_step()
    {
        PutOrders();
        Mock.Intercept = _ => Results.Text("<title>400 - Oauth error shop_not_permitted</title>", statusCode: 400);
        await Connector.ChangeAsync(new { Mock.Url, Mock.ApiKey, Mock.ApiSecret });
        Assert.Matches("another organization.*says: 400", (string?)(await Connector.WaitAsync())["pull"]!["error"]);

        Mock.Put("customers", ShopifyCustomer(Id));
        (Mock.Intercept, Mock.Denied["firstName"]) = (null, "Access to PII is only available on higher plans.");
        await Connector.PullAsync();

        Assert.Matches("Change the plan.*says: Access to PII", await ReadWarningsAsync());
        Assert.Equal(5, (await ReadLogAsync("OrderPlaced", "orderId")).Count);
    }

    [Theory]
    [InlineData("bulkOperationRunQuery")]
    [InlineData("download")]
    public async Task A_bulk_operation_that_cannot_start_or_be_downloaded_is_replaced_by_pages(string failing)
    {
        PutOrders();
        Mock.Denied[failing] = "This token is not supported.";
        Mock.Intercept = http => http.Request.Method == "GET" ? Results.StatusCode(503) : null;

        await Connector.PullAsync();

        Assert.Equal(["2026-03-01 GBP 5 5 5000 5000"], await ReadComparisonAsync());
    }

    [Fact]
    public async Task Transactions_become_payments_with_their_evidence()
    {
        JsonNode Transaction(int number, string kind, string status) => JsonNode.Parse($$"""
            {"id":{{Id + number}},"kind":"{{kind}}","status":"{{status}}","amount":"10.00","created_at":"{{Day(1)}}Z",
             "payment_id":"r{{number}}","receipt":{"latest_charge":{"object":"charge","id":"ch_{{number}}"} },
             "payment_details":{"credit_card_bin":"424242","credit_card_number":"**** 000{{number}}",
               "credit_card_expiration_month":4,"credit_card_expiration_year":2030,"credit_card_company":"Visa",
               "credit_card_wallet":"apple_pay","avs_result_code":"Z","cvv_result_code":"M"} }
            """)!;
        JsonNode Flat(int flat) => new JsonObject { ["address1"] = "1 High Street", ["address2"] = $"Flat {flat}" };
        JsonArray transactions =
        [
            Transaction(1, "sale", "failure").With("error_code", "pick_up_card"),
            Transaction(2, "sale", "success").With("gateway", "gift_card"),
            Transaction(3, "authorization", "success"),
            Transaction(4, "capture", "success"),
        ];
        Mock.Put("orders", ShopifyOrder(Id).With("transactions", transactions).With("browser_ip", "203.0.113.7")
            .With("billing_address", Flat(3)).With("shipping_address", Flat(99))
            .With("risk", new JsonObject { ["recommendation"] = "CANCEL" }));

        await Connector.PullAsync();

        Assert.Equal([$"shopify-transaction-{Id + 1}", $"shopify-{Id}"], await ReadPaymentsAsync("paymentId"));
        Assert.Equal(["false", "true"], await ReadPaymentsAsync("succeeded"));
        Assert.Equal(["""["ch_1"]""", """["ch_3","r3"]"""], await ReadPaymentsAsync("otherIds"));
        Assert.Equal(["partial", "partial"], await ReadPaymentsAsync("addressCheck"));
        Assert.Equal(["apple_pay", "apple_pay"], await ReadPaymentsAsync("wallet"));
        Assert.Equal("pick_up_card", (await ReadPaymentsAsync("declineCode"))[0]);
        Assert.Equal("highest", (await ReadPaymentsAsync("providerRisk"))[1]);
        Assert.Matches("ipHash\":\"", (await ReadPaymentsAsync("source"))[1]);
        Assert.Distinct(await ReadPaymentsAsync("cardHash"));
        Assert.NotEqual(await ReadPaymentsAsync("billingAddressHash"), await ReadPaymentsAsync("shippingAddressHash"));
    }

    [Fact]
    public async Task Only_new_orders_are_screened_even_if_a_second_load_of_history_brings_them()
    {
        JsonNode Order(int number, int daysAgo) => ShopifyOrder(Id + number)
            .With("created_at", Fixture.Clock.Now.AddDays(-daysAgo)).With("updated_at", Fixture.Clock.Now);
        Mock.Put("orders", Order(0, daysAgo: 1));
        await Connector.PullAsync();
        await Connector.SendAsync("orders/updated", Order(1, daysAgo: 4));
        await Connector.SendAsync("orders/create", Order(2, daysAgo: 0));
        await Connector.WaitAsync();
        Mock.Put("orders", Order(3, daysAgo: 0));
        await Connector.PostAsync("/pull", new { from = "2026-01-01" });

        Assert.Equal([true, true, false, false], (await ReadPaymentsAsync("backfill")).Select(one => one == "true"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_risk_and_a_campaign_that_Shopify_states_late_reach_the_order(bool hasWebhooks)
    {
        await Connector.PullAsync();
        var (now, risk) = (Fixture.Clock.Now, new JsonObject { ["recommendation"] = "CANCEL" });
        var order = ShopifyOrder(Id).With("created_at", now).With("updated_at", now).With("risk", risk)
            .With("landing_site", "https://shop.example/?utm_source=news&utm_campaign=spring")
            .With("referring_site", "https://mail.example/");
        Mock.Put("orders", order.With("is_analysing", true));

        // From the fourth on, a pull no longer lists the order.
        for (var pull = 0; pull < 4; pull++)
        {
            Advance(TimeSpan.FromMinutes(5));
            await Connector.WaitAsync();
        }

        Mock.Put("orders", order.With("is_analysing", false));
        if (hasWebhooks)
        {
            await Connector.SendAsync("orders/risk_assessment_changed", new JsonObject { ["order_id"] = Id });
        }
        else
        {
            Advance(TimeSpan.FromMinutes(5));
        }

        Assert.Matches("spring", Assert.Single(await ReadLogAsync("OrderChanged", "current")));
        var fetches = CountQueries("order(");
        Advance(TimeSpan.FromMinutes(5));
        await Connector.WaitAsync();
        Advance(TimeSpan.FromMinutes(5));
        await Connector.WaitAsync();
        Assert.Equal(hasWebhooks ? 1 : 0, CountQueries("order(") - fetches);
    }

    [Fact]
    public async Task A_dispute_waits_for_its_order_and_a_pull_finds_its_outcome()
    {
        var dispute = JsonNode.Parse($$"""
            {"id":{{Id + 1}},"order_id":{{Id}},"type":"chargeback","reason":"fraudulent","status":"needs_response",
             "initiated_at":"{{Fixture.Clock.Now.AddDays(-20):s}}Z"}
            """)!;
        await Connector.SendAsync("disputes/create", dispute);
        Mock.Put("orders", ShopifyOrder(Id));
        Mock.Put("disputes", dispute);
        await Connector.PullAsync();

        Mock.Put("disputes", dispute.With("status", "won").With("finalized_on", Fixture.Clock.Now));
        Advance(TimeSpan.FromMinutes(5));

        Assert.Equal(["open", "won"], await ReadLogAsync("PaymentDisputed", "status"));
        Assert.Equal([$"shopify-{Id}", $"shopify-{Id}"], await ReadLogAsync("PaymentDisputed", "paymentId"));
    }

    private Task<List<string>> ReadPaymentsAsync(string field) => ReadLogAsync("PaymentAttempted", field);

    private static bool HasCursor(string query) => query.Contains("after: \"", StringComparison.Ordinal);

    private int CountQueries(string text) => Mock.Queries.Count(one => one.Contains(text, StringComparison.Ordinal));

    private async Task<string> ReadWarningsAsync() =>
        string.Join(' ', (await Connector.WaitAsync())["pull"]!["warnings"]!.AsArray());

    private void PutOrders()
    {
        for (var i = 0; i < 5; i++)
        {
            Mock.Put("orders", ShopifyOrder(Id + i).With("closed_at", Day(2)));
        }
    }
}
