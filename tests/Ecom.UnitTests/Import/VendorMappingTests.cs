using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Testing.Recordings;
using static Ecom.Ingestion.Connectors.Vendor;
using static Ecom.Ingestion.Connectors.VendorResource;
using static Ecom.UnitTests.Import.ShopFiles;

namespace Ecom.UnitTests.Import;

/// <summary>The objects of the vendors' APIs and webhooks.</summary>
public sealed class VendorMappingTests : IDisposable
{
    private const string ShopifyOrder = """
        {"id":9,"name":"#1","email":"a@x.example","created_at":"2026-03-01T10:00:00+01:00","currency":"EUR",
         "updated_at":"2026-03-05T10:00:00+01:00","financial_status":"paid","subtotal_price":"50.00",
         "total_tax":"5.00","total_price":"57.00","total_discounts":"4.00","line_items":[
          {"id":1,"sku":"MUG","name":"Mug","quantity":2,"price":"12.00","total_discount":"4.00"},
          {"id":2,"sku":null,"name":"Shirt - Red / M","quantity":1,"price":"30.00"},
          {"id":3,"sku":null,"name":"Tip","quantity":1,"price":"2.00"}]}
        """;

    private const string StripeCharge = """
        {"id":"ch_1","object":"charge","created":1772359200,"amount":1250,"amount_refunded":500,"currency":"eur",
         "status":"succeeded","captured":true,"livemode":true,"customer":"cus_1","payment_intent":"pi_1",
         "billing_details":{"email":"a@x.example"},"payment_method_details":{"card":{"brand":"amex"}}}
        """;

    private const string Unpaid = "\"date_paid\":null,\"date_paid_gmt\":null";

    private const string Removal = """
        {"id":5,"transactions":[],"refund_line_items":[{"line_item_id":1,"quantity":1,"subtotal":10,"total_tax":1}]}
        """;

    private static readonly VendorOptions _options = new() { Now = Now };
    private static readonly string _wooOrder = WooCommerceRecording.Read("orders", 25).ToJsonString();
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_Shopify_order_is_the_same_as_webhook_and_as_export()
    {
        var export = _files.Read(Transpose("""
            Name              | #1                        | #1              | #1
            Email             | a@x.example               |                 |
            Financial Status  | paid                      |                 |
            Created at        | 2026-03-01 10:00:00 +0100 |                 |
            Currency          | EUR                       |                 |
            Subtotal          | 50.00                     |                 |
            Taxes             | 5.00                      |                 |
            Total             | 57.00                     |                 |
            Lineitem quantity | 2                         | 1               | 1
            Lineitem name     | Mug                       | Shirt - Red / M | Tip
            Lineitem price    | 12.00                     | 30.00           | 2.00
            Lineitem sku      | MUG                       |                 |
            Lineitem discount | 4.00                      | 0.00            | 0.00
            """));

        var webhook = Read(Shopify, Order, ShopifyOrder, "Order Completed");

        const string Fields = "userId timestamp order_id currency total tax products";
        Assert.Equal(Show(Events(export, "Order Completed"), Fields), Show(webhook, Fields));
        Assert.Equal(
            "57 [{MUG 10 2 4} {Shirt - Red / M 30 1} {tip 2}] 2026-03-05T09:00:00Z "
                + "{False {2026-03-01T09:00:00.0000000+00:00}}",
            Show(webhook, "total products updated_at context"));
    }

    [Theory]
    [InlineData(6, 54, 18)]
    [InlineData(60, 0, 0)]
    public void Allocated_discounts_reduce_the_price_and_leave_the_totals_of_the_export(int off, int goods, int price)
    {
        var export = _files.Read(
            "Name,Financial Status,Created at,Subtotal,Shipping,Total,Discount Amount,Lineitem quantity,Lineitem name,"
            + $"Lineitem price\n#1,paid,2026-03-01,{goods},5,{goods + 5},{off},3,Mug,20");
        var order = $$"""
            {"name":"#1","financial_status":"paid","created_at":"2026-03-01T00:00:00Z","subtotal_price":{{goods}},
             "total_price":{{goods + 5}},"total_discounts":{{off}},"line_items":[{"name":"Mug","quantity":3,"price":20,
              "total_discount":2,"discount_allocations":[{"amount":"2.00"},{"amount":"{{off - 2}}.00"}]}]}
            """;

        var webhook = Read(Shopify, Order, order, "Order Completed");

        Assert.Equal($"[{{Mug {price} 3 {off}}}]", Show(webhook, "products"));
        Assert.Equal(Show(Events(export, "Order Completed"), "subtotal total"), Show(webhook, "subtotal total"));
        Assert.Equal(Report(export).Revenue, Report(_files.Read([_files.Write("orders.json", $"[{order}]")])).Revenue);
    }

    [Theory]
    [InlineData(0, "11 0 -")]
    [InlineData(4, "11 4 -; 4 - failed")]
    [InlineData(11, "11 11 -; 11 - failed")]
    [InlineData(15, "11 11 -; 4 - -")]
    public void A_removed_item_is_deducted_once_whatever_part_of_it_is_paid_back(int back, string refund)
    {
        var order = With(ShopifyOrder, $$"""{"refunds":[{{Removal}},{"id":6,"transactions":[{"amount":{{back}}}]}]}""");

        Assert.Equal("57", Show(Read(Shopify, Order, order, "Order Completed"), "total"));
        Assert.Equal(refund, Show(Read(Shopify, Order, order, "Order Refunded"), "total paid_back status"));
    }

    [Fact]
    public void A_refund_in_the_buyers_currency_is_converted_and_a_failed_attempt_does_not_count()
    {
        var order = With(ShopifyOrder, """
            {"total_price_set":{"shop_money":{"amount":"57.00"},"presentment_money":{"amount":"570.00"}},
             "refunds":[{"id":6,"transactions":[{"kind":"refund","status":"failure","amount":"110.00","currency":"SEK"},
              {"kind":"refund","status":"pending","amount":"110.00","currency":"SEK"}]}]}
            """);

        Assert.Equal("11 EUR", Show(Read(Shopify, Order, order, "Order Refunded"), "total currency"));
    }

    [Fact]
    public void A_Shopify_refund_is_the_same_alone_and_in_its_order()
    {
        const string Json = """
            {"id":6,"created_at":"2026-03-04T00:00:00Z","transactions":[{"amount":"11.00","currency":"EUR"}],
             "refund_line_items":[{"line_item_id":1,"quantity":1,"subtotal":10,"line_item":{"sku":"MUG"}}]}
            """;

        JsonElement[] both =
        [
            .. Read(Shopify, Refund, Json, "Order Refunded", _options with { OrderId = "#1" }),
            .. Read(Shopify, Order, With(ShopifyOrder, $$"""{"refunds":[{{Json}}]}"""), "Order Refunded"),
        ];

        Assert.Equal(2, both.Length);
        Assert.All(both, refund => Assert.Equal(
            "shopify-6 #1 2026-03-04T00:00:00Z 11 [{MUG 10 1}]",
            Show([refund], "refund_id order_id timestamp total products")));
    }

    [Theory]
    [InlineData(Shopify, """{"cancelled_at":"2026-03-02T00:00:00Z"}""",
        "Order Completed; Order Cancelled; Payment Attempted")]
    [InlineData(Shopify, """{"financial_status":"pending"}""", "Order Completed")]
    [InlineData(Shopify, """{"financial_status":"expired"}""", "Order Completed")]
    [InlineData(Shopify, """{"test":true}""", "The order is not a sale: test.")]
    [InlineData(WooCommerce, """{"status":"trash"}""", "Order Cancelled; Payment Attempted")]
    [InlineData(WooCommerce, $$"""{"status":"on-hold",{{Unpaid}}}""",
        "Order Pending; Order Cancelled; The order is not a sale: on-hold.")]
    [InlineData(WooCommerce, $$"""{"status":"failed",{{Unpaid}}}""", "Order Cancelled; Payment Attempted")]
    [InlineData(WooCommerce, $$"""{"payment_method":"cod",{{Unpaid}}}""",
        "Order Pending; Order Cancelled; The order is not a sale: unpaid.")]
    [InlineData(WooCommerce, """{"status":"engraving"}""", "Order Completed; Payment Attempted")]
    [InlineData(WooCommerce, """{"status":"on-hold"}""", "Order Completed; Payment Attempted")]
    [InlineData(WooCommerce, """{"meta_data":[{"key":"_wcpay_mode","value":"test"}]}""",
        "The order is not a sale: test.")]
    [InlineData(WooCommerce, """{"line_items":[],"refunds":[{"id":9,"total":"-1.00"}]}""",
        "Order Completed; Order Refunded; Payment Attempted")]
    [InlineData(Stripe, """{"livemode":false}""", "The payment does not count: test.")]
    [InlineData(Stripe, """{"status":"pending"}""", "The payment does not count: pending.")]
    [InlineData(Stripe, """{"captured":false}""", "Payment Attempted")]
    public void The_state_decides_what_is_sent(Vendor vendor, string changes, string expected)
    {
        var (resource, json) = GetExample(vendor);

        var result = VendorMapping.Read(vendor, resource, JsonElement.Parse(With(json, changes)), _options);

        var names = Parse(result.Events).Select(item => Show([item], "event")).Where(name => name != "-");
        Assert.Equal(expected, string.Join("; ", names.Concat(result.Skipped).Concat(result.Errors)));
    }

    [Fact]
    public void A_WooCommerce_order_has_its_refunds_its_variation_and_its_time_in_UTC()
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById("America/Los_Angeles");
        var json = With(WooCommerceRecording.Read("orders", 32).ToJsonString(), """
            {"customer_id":5,"meta_data":[{"key":"ecom_anonymous_id","value":"0123456789abcdef"}]}
            """).Replace("\"sku\":\"coat\"", "\"sku\":\"\"", StringComparison.Ordinal);
        var file = _files.Read($"[{json}]", new() { Zone = zone });

        Assert.Equal((25.80m, 15.13m), (Report(file).Revenue, Report(file).Refunded));
        Assert.All(
            [Events(file, "Order Completed"), Read(WooCommerce, Order, json, "Order Completed")],
            order => Assert.Equal(
                "32 5 0123456789abcdef 2026-02-08T10:00:00Z [{17 8.6 1 1.4 1.63} {18 8.6 2 2.8 3.27}] [ch_made_up_32]",
                Show(order, "order_id userId anonymousId timestamp products payment_ids")));
        Assert.Equal("10.23; 4.9", Show(Read(WooCommerce, Order, json, "Order Refunded"), "total"));
    }

    [Fact]
    public void A_variation_that_shows_its_parents_SKU_gets_the_id_of_the_export()
    {
        var export = _files.Read("""
            ID,Type,SKU,Name,Published,Stock,Regular price,Categories,Parent,Attribute 1 name,Attribute 1 value(s)
            22,variation,,Shirt - M,1,parent,20,,SH,Size,M
            20,variable,SH,Shirt,-1,9,,"Tops\, all, Sale & more",,Size,"S, M"
            """);
        var parent = JsonElement.Parse("""
            {"id":20,"type":"variable","sku":"SH","name":"Shirt","status":"draft","price":"20",
             "permalink":"","regular_price":"","stock_status":"instock",
             "categories":[{"name":"Tops, all"},{"name":"Sale &amp; more"}]}
            """);

        const string Variation = """
            {"id":22,"sku":"SH","name":"M","status":"publish","price":"20","manage_stock":"parent","stock_quantity":9,
             "attributes":[{"name":"Size","option":"M"}],
             "parent_id":20,"permalink":"","regular_price":"20","stock_status":"instock"}
            """;

        var result =
            VendorMapping.Read(WooCommerce, Product, JsonElement.Parse(Variation), _options with { Parent = parent });
        var files = _files.Read([_files.Write("a.json", $"[{Variation}]"), _files.Write("b.json", $"[{parent}]")]);

        Assert.All([Products(export), Products(files), Parse(result.Products)], products => Assert.Equal(
            "22 Shirt - M SH Shirt {M} [Tops, all Sale & more] False -",
            Show(products, "product_id name group group_name options category active stock")));
        var order = With(_wooOrder, """{"line_items":[{"variation_id":22,"sku":"SH","quantity":2,"total":"40"}]}""");
        var sale = Read(WooCommerce, Order, order, "Order Completed", _options with { ProductIds = result.ProductIds });
        Assert.Equal("[{22 20 2}]", Show(sale, "products"));
    }

    [Fact]
    public void Shopify_variants_are_the_same_as_webhook_and_as_export()
    {
        var export = _files.Read(Transpose("""
            Title              | Shirt                         |
            URL handle         | shirt                         | shirt
            Description        | <p>Soft &amp; <b>cool</b></p> |
            SKU                |                               | SH-L
            Option1 name       | Colour                        |
            Option1 value      | Red                           | Red
            Option2 name       | Size                          |
            Option2 value      | M                             | L
            Price              | 30.00                         | 32.00
            Inventory tracker  | shopify                       |
            Inventory quantity | 8                             | 0
            Product image URL  | https://x.example/1           | https://x.example/2
            """));

        const string Json = """
            {"handle":"shirt","title":"Shirt","body_html":"<p>Soft &amp; <b>cool</b></p>",
             "options":[{"name":"Colour"},{"name":"Size"}],"images":[{"id":1,"src":"https://x.example/1"}],"variants":[
              {"id":2,"sku":"SH-L","title":"Red / L","option1":"Red","option2":"L","price":"32.00",
               "inventory_management":null,"inventory_quantity":0},
              {"id":1,"sku":"","title":"Red / M","option1":"Red","option2":"M","price":"30.00","inventory_quantity":8}]}
            """;

        var result = VendorMapping.Read(Shopify, Product, JsonElement.Parse(Json), _options);
        var file = _files.Read([_files.Write("product.json", $$"""{"product":{{Json}}}""")]);

        Assert.All([Products(export), Products(file), Parse(result.Products)], products => Assert.Equal(
            "SH-L shirt {Red L} 32 - Soft & cool https://x.example/1; "
                + "Shirt - Red / M shirt {Red M} 30 8 Soft & cool https://x.example/1",
            Show(products, "product_id group options price stock description image_url")));
    }

    [Theory]
    [InlineData("subscribed", "[{marketing True 2026-02-01T00:00:00")]
    [InlineData("unsubscribed", "[{marketing False 2026-02-01T00:00:00")]
    [InlineData("not_subscribed", "[{marketing False 2026-02-01T00:00:00")]
    public void A_customers_consent_has_the_time_of_the_decision(string state, string expected)
    {
        var result = VendorMapping.Read(Shopify, Customer, JsonElement.Parse($$$"""
            {"id":5,"email":"a@x.example","updated_at":"2026-03-01T00:00:00Z",
             "email_marketing_consent":{"state":"{{{state}}}","consent_updated_at":"2026-02-01T00:00:00Z"}}
            """), _options);

        Assert.StartsWith(
            $"5 a@x.example {expected}", Show(Parse(result.Events), "userId email consents"), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_browser_in_which_a_WooCommerce_customer_signs_in_is_linked()
    {
        string[] browsers = ["0123456789abcdef", "fedcba9876543210", "<not an id>"];

        var events = browsers.Select(browser => JsonElement.Parse(Assert.Single(
            VendorMapping.Read(WooCommerce, Customer, JsonElement.Parse($$"""
                {"id":5,"email":"a@x.example","date_modified_gmt":"2026-03-01T00:00:00",
                 "meta_data":[{"key":"ecom_anonymous_id","value":"{{browser}}"}]}
                """), _options).Events).Span)).ToArray();

        Assert.Equal([browsers[0], browsers[1], null], events.Select(one => one.Text("anonymousId")));
        Assert.Distinct(events.Select(one => one.Text("messageId")));
        Assert.All(events, one => Assert.Null(one.Text("traits.browser")));
    }

    [Theory]
    [InlineData("eur", "12.5", "5")]
    [InlineData("jpy", "1250", "500")]
    [InlineData("isk", "12.5", "5")]
    [InlineData("kwd", "1.25", "0.5")]
    public void A_Stripe_charge_is_the_same_as_webhook_and_as_export(string currency, string amount, string refunded)
    {
        var export = _files.Read($"""
            id,Created (UTC),Amount,Amount Refunded,Currency,Status,Customer ID,PaymentIntent ID,Card Brand
            ch_1,2026-03-01 10:00:00,{amount},{refunded},{currency},Paid,cus_1,pi_1,American Express
            ,2026-03-01 11:00:00,{amount},,{currency},requires_payment_method,,pi_2,
            """);
        var charge = With(StripeCharge, $$"""{"currency":"{{currency}}"}""");

        Assert.Equal(0, export.Rejected.Count);
        Assert.All(
            [Events(export, "Payment Attempted"), Read(Stripe, Charge, charge, "Payment Attempted")],
            payment => Assert.Equal(
                $"ch_1 cus_1 2026-03-01T10:00:00Z {amount} amex",
                Show(payment, "payment_id userId timestamp amount card_scheme")));
        Assert.All(
            [Events(export, "Order Refunded"), Read(Stripe, Charge, charge, "Order Refunded")],
            refund => Assert.Equal($"{refunded} [ch_1 pi_1] True", Show(refund, "total payment_ids cumulative")));
    }

    [Theory]
    [InlineData(Dispute, "reason", "product_not_received")]
    [InlineData(FraudWarning, "fraud_type", "made_with_stolen_card")]
    public void Disputes_and_fraud_warnings_name_their_charge(VendorResource resource, string field, string reason)
    {
        var json = $$"""{"id":"x_1","charge":"ch_1","created":1772359200,"{{field}}":"{{reason}}"}""";

        Assert.Equal($"ch_1 {reason}", Show(Read(Stripe, resource, json, "Payment Disputed"), "payment_id reason"));
    }

    [Theory]
    [InlineData(Shopify)]
    [InlineData(WooCommerce)]
    [InlineData(Stripe)]
    public void A_field_of_the_wrong_type_gives_a_result_or_a_reason(Vendor vendor)
    {
        var json = GetExample(vendor).Json;
        string[] values = ["null", "[null,1]", "{}", "\"?\"", "79228162514264337593543950335"];

        var results =
            from member in JsonElement.Parse(json).EnumerateObject()
            from value in values
            from resource in Enum.GetValues<VendorResource>()
            let broken = JsonElement.Parse(With(json, $$"""{"{{member.Name}}":{{value}}}"""))
            select VendorMapping.Read(vendor, resource, broken, _options);

        Assert.All(results, one =>
            Assert.NotEqual(0, one.Events.Count + one.Products.Count + one.Skipped.Count + one.Errors.Count));
    }

    [Theory]
    [InlineData(Shopify, "{}", "shopify-1 #1 57 True -")]
    [InlineData(Shopify, """{"payment_gateway_names":["gift_card","paypal"]}""", "shopify-1 #1 57 True -")]
    [InlineData(Shopify, """{"payment_gateway_names":["Bank Deposit"]}""", "")]
    [InlineData(Shopify, """{"source_name":"pos"}""", "")]
    [InlineData(Shopify, """{"transactions":[{"kind":"sale","status":"pending"}]}""", "")]
    [InlineData(WooCommerce, "{}", "woocommerce-25 25 10 True [ch_made_up_25]")]
    [InlineData(WooCommerce, """{"transaction_id":"not known"}""", "woocommerce-25 25 10 True -")]
    [InlineData(WooCommerce, $$"""{"id":7,"status":"failed",{{Unpaid}}}""",
        "woocommerce-25-failed 25 10 False [order-id:7]")]
    [InlineData(WooCommerce, """{"status":"failed"}""", "woocommerce-25 25 10 True [ch_made_up_25]")]
    [InlineData(WooCommerce,
        $$"""{"status":"on-hold",{{Unpaid}},"meta_data":[{"key":"_stripe_charge_captured","value":"no"}]}""",
        "woocommerce-25 25 10 True [ch_made_up_25]")]
    [InlineData(WooCommerce, $$"""{"status":"pending",{{Unpaid}}}""", "")]
    [InlineData(WooCommerce, """{"payment_method":"cod"}""", "")]
    public void An_order_gives_its_online_attempts_to_pay(Vendor vendor, string changes, string expected)
    {
        var payments = Read(vendor, Order, With(GetExample(vendor).Json, changes), "Payment Attempted");

        Assert.Equal(expected, Show(payments, "payment_id order_id amount succeeded other_ids"));
    }

    [Fact]
    public void A_failed_order_has_its_buyer_and_its_gift_cards()
    {
        var order = With(_wooOrder, """
            {"status":"failed","customer_ip_address":"203.0.113.7","shipping":{"address_1":"","city":"Leeds"},
             "billing":{"email":"a@x.example","address_1":"1 High St","address_2":"Flat 3","postcode":"LS1"},
             "line_items":[{"sku":"G","quantity":1,"total":"48","meta_data":[{"key":"pw_gift_card_amount"}]}]}
            """);

        var payment = Read(WooCommerce, Order, order, "Payment Attempted");

        Assert.Equal(
            "shop a@x.example {False 203.0.113.7} 1 High St Flat 3 LS1 - [{G 48 1 gift_card}]",
            Show(payment, "reported_by email context billing_address shipping_address products"));
    }

    [Theory]
    [InlineData("failed", "pass", "partial stolen_card -")]
    [InlineData("succeeded", "unavailable", "fail - [pi_1]")]
    public void A_Stripe_charge_keeps_its_evidence(string status, string postcode, string expected)
    {
        var export = _files.Read(
            "id,Created (UTC),Amount,Currency,Status,PaymentIntent ID,Card Address Line1,Card Address Line2,Risk Level,"
            + "Card AVS Line1 Status,Card AVS Zip Status,Decline Reason,Payment Source Type,Card Tokenization Method\n"
            + $"ch_1,2026-03-01,9,eur,{status},pi_1,High St,Flat 3,highest,fail,{postcode},stolen_card,card,apple_pay");
        var charge = With(StripeCharge, $$"""
            {"status":"{{status}}","outcome":{"risk_level":"highest","reason":"stolen_card"},
             "billing_details":{"address":{"line1":"High St","line2":"Flat 3"} },
             "payment_method_details":{"type":"card","card":{"wallet":{"type":"apple_pay"},
              "checks":{"address_line1_check":"fail","address_postal_code_check":"{{postcode}}"} } } }
            """);

        const string Fields =
            "reported_by billing_address provider_risk payment_method wallet avs_result decline_code other_ids";
        Assert.All(
            [Events(export, "Payment Attempted"), Read(Stripe, Charge, charge, "Payment Attempted")],
            one => Assert.Equal($"provider High St Flat 3 highest card apple_pay {expected}", Show(one, Fields)));
    }

    [Theory]
    [InlineData(Dispute, """{"status":"won","reason":"general"}""", "x_1 won - general")]
    [InlineData(Dispute, """{"status":"prevented"}""", "x_1 prevented - -")]
    [InlineData(Dispute, """{"status":"prevented","payment_method_details":{"card":{"case_type":"block"}}}""",
        "x_1 closed - -")]
    [InlineData(FraudWarning, """{"object":"radar.early_fraud_warning","fraud_type":"misc"}""",
        "x_1 warning fraud misc")]
    [InlineData(Refund, """{"status":"succeeded","reason":"fraudulent"}""", "x_1 refunded - fraudulent")]
    [InlineData(Refund, """{"status":"succeeded","reason":"duplicate"}""", "")]
    public void Stripes_reports_of_fraud_have_an_id_and_a_status(VendorResource resource, string json, string expected)
    {
        var report = With(json, """{"id":"x_1","charge":"ch_1","created":1772359200,"amount":100}""");

        var disputes = Read(Stripe, resource, report, "Payment Disputed");

        Assert.Equal(expected, Show(disputes, "dispute_id status category reason"));
    }

    private static (VendorResource Resource, string Json) GetExample(Vendor vendor) => vendor switch
    {
        Shopify => (Order, ShopifyOrder),
        WooCommerce => (Order, _wooOrder),
        _ => (Charge, StripeCharge),
    };

    private static string With(string json, string changes)
    {
        var changed = JsonNode.Parse(json)!;
        foreach (var (name, value) in JsonNode.Parse(changes)!.AsObject())
        {
            changed[name] = value?.DeepClone();
        }

        return changed.ToJsonString();
    }

    private static JsonElement[] Parse(IEnumerable<ReadOnlyMemory<byte>> items) =>
        [.. items.Select(item => JsonElement.Parse(item.Span))];

    private static JsonElement[] Read(
        Vendor vendor, VendorResource resource, string json, string name, VendorOptions? options = null)
    {
        var result = VendorMapping.Read(vendor, resource, JsonElement.Parse(json), options ?? _options);
        Assert.Empty(result.Errors);
        return Array.FindAll(Parse(result.Events), item => Show([item], "event") == name);
    }
}
