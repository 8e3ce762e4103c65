using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Import.Customers;
using Ecom.Import.Mappings;

namespace Ecom.UnitTests.Import;

/// <summary>Each known export, read from a small file of its layout.</summary>
public sealed class KnownExportTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    private static readonly string _shopify = ShopFiles.Transpose("""
        Name              | #3                        | #2                        | #1                        | #1
        Email             | b@x.example            | b@x.example            | a@x.example            | a@x.example
        Financial Status  | pending                   | refunded                  | partially_refunded        |
        Accepts Marketing | no                        | yes                       | no                        |
        Currency          | EUR                       | EUR                       | EUR                       |
        Subtotal          | 5.00                      | 10.00                     | 18.00                     |
        Shipping          | 0.00                      | 4.00                      | 4.00                      |
        Taxes             | 0.00                      | 0.00                      | 0.00                      |
        Total             | 5.00                      | 14.00                     | 22.00                     |
        Discount Amount   | 0.00                      | 0.00                      | 2.00                      |
        Created at        | 2026-03-03 10:00:00 +0100 | 2026-03-02 10:00:00 +0100 | 2026-03-01 10:00:00 +0100 |
        Lineitem quantity | 1                         | 2                         | 1                         | 1
        Lineitem name     | Mug                       | Mug                       | Mug                       | Tee, "L"
        Lineitem price    | 5.00                      | 5.00                      | 5.00                      | 15.00
        Lineitem sku      | MUG                       | MUG                       | MUG                       |
        Shipping Country  | DE                        | DE                        | DE                        |
        Refunded Amount   | 0.00                      | 14.00                     | 3.00                      |
        """);

    [Fact]
    public void Shopify_orders_use_fields_that_appear_only_in_their_first_row()
    {
        var history = _files.Read(_shopify);

        var report = ShopFiles.Report(history);
        Assert.Equal((3, 4, 2, "EUR"), (report.Orders, report.Lines, report.Customers, report.Currency));
        Assert.Equal((3, 33.00m, 2, 17.00m), (report.Sales, report.Revenue, report.Refunds, report.Refunded));
        var order = ShopFiles.Events(history, "Order Completed")[0];
        Assert.StartsWith("shopify-#1", order.GetProperty("messageId").GetString(), StringComparison.Ordinal);
        var properties = order.GetProperty("properties");
        Assert.Equal(22.00m, properties.GetProperty("total").GetDecimal());
        Assert.Equal("Tee, \"L\"", properties.GetProperty("products")[1].GetProperty("product_id").GetString());
    }

    [Fact]
    public void A_full_refund_returns_the_products_and_a_partial_one_only_money()
    {
        var refunds = ShopFiles.Events(_files.Read(_shopify), "Order Refunded");

        Assert.Equal(["#1", "#2"], refunds.Select(refund =>
            refund.GetProperty("properties").GetProperty("order_id").GetString()));
        Assert.False(refunds[0].GetProperty("properties").TryGetProperty("products", out _));
        Assert.Equal(3.00m, refunds[0].GetProperty("properties").GetProperty("total").GetDecimal());
        Assert.Equal(1, refunds[1].GetProperty("properties").GetProperty("products").GetArrayLength());
    }

    [Fact]
    public void A_customer_is_described_once_by_the_latest_values()
    {
        var people = ShopFiles.Events(_files.Read(_shopify))
            .Where(item => item.GetProperty("type").GetString() == "identify").ToArray();

        Assert.Equal(2, people.Length);
        var buyer =
            people.Single(item => item.GetProperty("userId").GetString() == DerivedIds.FromEmail("b@x.example"));
        Assert.Equal("b@x.example", buyer.GetProperty("traits").GetProperty("email").GetString());
        Assert.False(buyer.GetProperty("traits").GetProperty("consents")[0].GetProperty("granted").GetBoolean());
    }

    [Fact]
    public void Shopify_products_have_a_product_for_each_variant()
    {
        var history = _files.Read(ShopFiles.Transpose("""
            Handle                | tee    | tee   | tee | mug
            Title                 | Tee    |       |     | Mug
            Vendor                | Acme   |       |     | Acme
            Type                  | Shirts |       |     | Cups
            Published             | true   |       |     | true
            Option1 Value         | S      | M     |     | Default Title
            Variant SKU           | TEE-S  | TEE-M |     | MUG
            Variant Inventory Qty | 0      | -2    |     | 3
            Variant Price         | 19.90  | 19.90 |     | 10.00
            Cost per item         | 9.95   |       |     |
            Status                | active |       |     | draft
            """));

        Assert.Equal((2, 3), history.Catalogue.InFiles);
        var products = ShopFiles.Products(history);
        Assert.Equal(
            ["MUG", "TEE-M", "TEE-S"], products.Select(product => product.GetProperty("product_id").GetString()));
        Assert.Equal("Mug", products[0].GetProperty("name").GetString());
        Assert.False(products[0].GetProperty("active").GetBoolean());
        Assert.Equal("Tee - M", products[1].GetProperty("name").GetString());
        Assert.Equal("Shirts", products[1].GetProperty("category").GetString());
        Assert.Equal(-2, products[1].GetProperty("stock").GetInt32());
        Assert.Equal(9.95m, products[2].GetProperty("cost").GetDecimal());
    }

    [Fact]
    public void WooCommerce_orders_repeat_the_order_in_each_row()
    {
        var report = ShopFiles.Report(_files.Read(ShopFiles.Transpose("""
            Order Number          | 1                | 1                | 2                | 3
            Order Status          | Completed        | Completed        | Refunded         | Pending payment
            Order Date            | 2026-03-01 10:00 | 2026-03-01 10:00 | 2026-03-02 10:00 | 2026-03-02 10:00
            Email (Billing)       | a@x.example   | a@x.example   | b@x.example   | b@x.example
            Cart Discount Amount  | 1                | 1                | 0                | 0
            Order Shipping Amount | 4.00             | 4.00             | 0                | 0
            Order Refund Amount   | 0                | 0                | 5.00             | 0
            Order Total Amount    | 23.00            | 23.00            | 5.00             | 5.00
            SKU                   | MUG              | TEE              | MUG              | MUG
            Item Name             | Mug              | Tee              | Mug              | Mug
            Quantity              | 1                | 1                | 1                | 1
            Item Cost             | 5                | 15               | 5                | 5
            """)));

        Assert.Equal((3, 4, 2), (report.Orders, report.Lines, report.Customers));
        Assert.Equal((2, 24m, 1, 5m), (report.Sales, report.Revenue, report.Refunds, report.Refunded));
    }

    [Fact]
    public void WooCommerce_products_distinguish_sold_out_from_unknown()
    {
        var products = ShopFiles.Products(_files.Read("""
            ID,Type,SKU,Name,Published,In stock?,Stock,Sale price,Regular price,Categories,Parent
            1,simple,A,Mug,1,1,,9,10,"Home > Cups, New",
            2,simple,B,Tee,-1,0,,,15,Shirts,

            """));

        Assert.Equal(9m, products[0].GetProperty("price").GetDecimal());
        Assert.Equal("[Home > Cups New]", ShopFiles.Show(products[..1], "category"));
        Assert.Equal(JsonValueKind.Null, products[0].GetProperty("stock").ValueKind);
        Assert.Equal(0, products[1].GetProperty("stock").GetInt32());
        Assert.False(products[1].GetProperty("active").GetBoolean());
    }

    [Fact]
    public void Amazon_prices_are_line_totals_and_cancelled_lines_have_none()
    {
        var history = _files.Read(
            "amazon-order-id\tpurchase-date\torder-status\tproduct-name\tsku\tquantity\tcurrency\titem-price\t"
            + "ship-country\n"
            + "1-1\t2026-03-01T10:00:00+00:00\tShipped\tMug \"L\"\tMUG\t3\tEUR\t10.00\tDE\n"
            + "1-2\t2026-03-02T10:00:00+00:00\tCancelled\tMug\tMUG\t0\t\t\tDE\n");

        var report = ShopFiles.Report(history);
        Assert.Equal((2, 2, 0), (report.Orders, report.Lines, report.Customers));
        Assert.Equal((1, 10.00m), (report.Sales, report.Revenue));
        Assert.Equal("Mug \"L\"", Assert.Single(history.Catalogue.ToShop()).Name);
    }

    [Theory]
    [InlineData("id\ttitle\tprice\tavailability\tproduct type\nMUG\tMug\t10.00 EUR\tin stock\tCups\n")]
    [InlineData("id,title,price,availability,product_type\nMUG,Mug,10.00 EUR,in_stock,Cups\n")]
    [InlineData("""
        <rss xmlns:g="http://base.google.com/ns/1.0"><channel><item><g:id>MUG</g:id><title>Mug</title>
        <g:price>10.00 EUR</g:price><g:availability>in_stock</g:availability><g:product_type>Cups</g:product_type>
        </item></channel></rss>
        """)]
    public void A_Google_feed_is_a_catalogue_in_each_of_its_forms(string text)
    {
        var product = Assert.Single(ShopFiles.Products(_files.Read(text)));

        Assert.Equal("MUG", product.GetProperty("product_id").GetString());
        Assert.Equal(10.00m, product.GetProperty("price").GetDecimal());
        Assert.Equal("EUR", product.GetProperty("currency").GetString());
        Assert.Equal("Cups", product.GetProperty("category").GetString());
    }

    [Theory]
    [InlineData("", "\n", "")]
    [InlineData("[", ",", "]")]
    public void Events_of_Google_Analytics_are_behaviour_and_orders(string begin, string between, string end)
    {
        const string User = "\"user_pseudo_id\":\"7.1\",\"geo\":{\"country\":\"France\"}";
        const string Items = """
            "items":[{"item_id":"A","price":2.5,"quantity":"2"},{"item_id":"B","price":1.125}]
            """;
        const string Session = """
            "event_params":[{"key":"ga_session_id","value":{"int_value":"9"}}]
            """;
        const string Order = """
            "user_id":"u1","ecommerce":{"transaction_id":"T1"}
            """;
        string[] events =
        [
            $$"""{"event_name":"session_start","event_timestamp":"1773220502000000",{{User}}}""",
            $$"""{"event_name":"add_to_cart","event_timestamp":"1773220503000000",{{User}},{{Session}},{{Items}}}""",
            $$"""{"event_name":"purchase","event_timestamp":"1773220504000000",{{User}},{{Order}},{{Items}}}""",
            $$"""{"event_name":"purchase","event_timestamp":"1773220507000000",{{User}},{{Order}},{{Items}}}""",
        ];

        var history = _files.Read([_files.Write("events.json", begin + string.Join(between, events) + end)]);

        var report = ShopFiles.Report(history);
        Assert.Equal((4, 1, 6.125m, 1), (report.Rows, report.Sales, report.Revenue, report.Customers));
        Assert.Equal((4, 2), (report.Lines, report.DuplicateLinesInFile));
        Assert.Equal((1, 1), (report.Events["Product Added"], report.Events["session_start"]));
        var added = ShopFiles.Events(history, "Product Added");
        Assert.Equal(["A", "B"], added.Select(item =>
            item.GetProperty("properties").GetProperty("product_id").GetString()).Order());
        Assert.All(added, item => Assert.Equal("9", item.GetProperty("context").GetProperty("sessionId").GetString()));
        Assert.Equal("u1", ShopFiles.Events(history, "Order Completed")[0].GetProperty("userId").GetString());
    }

    [Fact]
    public void A_custom_event_of_Google_Analytics_keeps_its_parameters_however_late_it_comes()
    {
        static string Line(string name, int second, string key) => $$$"""
            {"event_name":"{{{name}}}","event_timestamp":{{{1773220000 + second}}}000000,"user_pseudo_id":"v",
            "event_params":[{"key":"{{{key}}}","value":{"string_value":"gold"}},
            {"key":"rating","value":{"int_value":4}}]}
            """.ReplaceLineEndings("");

        var history = _files.Read([_files.Write("events.json", string.Join('\n', [
            .. Enumerable.Range(0, 600).Select(second => Line("page_view", second, "title")),
            Line("plan_chosen", 600, "plan")]))]);

        var properties = Assert.Single(ShopFiles.Events(history, "plan_chosen")).GetProperty("properties");
        Assert.Equal("""{"quantity":1,"plan":"gold","rating":"4"}""", properties.GetRawText());
    }

    [Fact]
    public void Half_an_emoji_is_harmless_and_an_invalid_event_is_not_sent_in_part()
    {
        var history = _files.Read([_files.Write("events.json", """
            {"event_name":"search","event_timestamp":1773220000000000,"user_id":"u","event_params":{"search_term":
            "\ud83d\ude00 \\ud83d \ud83d"}}
            {"event_name":"view_item","event_timestamp":1773220001000000,"user_id":"u","item_id":"A","price":"dear"}
            """.Replace(":\n", ":", StringComparison.Ordinal))]);

        var sent = Assert.Single(ShopFiles.Events(history));
        Assert.Equal("\ud83d\ude00 \\ud83d \ufffd", sent.GetProperty("properties").GetProperty("query").GetString());
        Assert.Equal(1, history.Rejected.Count);
    }

    [Fact]
    public void RetailRocket_has_orders_without_prices()
    {
        var history = _files.Read("""
            timestamp,visitorid,event,itemid,transactionid
            1433221453512,7,view,16,
            1433221453513,8,addtocart,17,
            1433221453514,8,transaction,17,4
            1433221453515,7,view,18,
            1433221453516,8,transaction,16,4

            """);

        var report = ShopFiles.Report(history);
        Assert.Equal((1, 2, 2), (report.Orders, report.Lines, report.Customers));
        Assert.Equal(2, report.Events["Product Viewed"]);
        Assert.Equal(4, history.EventCount);
    }

    [Fact]
    public void Common_names_of_columns_are_enough_for_orders_of_other_shops()
    {
        var report = ShopFiles.Report(_files.Read("""
            Order ID,Date,Status,Customer Email,SKU,Product Name,Qty,Unit Price,Currency
            7,2026-03-01,Complete,a@x.example,MUG,Mug,2,5.00,EUR
            8,2026-03-01,Canceled,b@x.example,MUG,Mug,1,5.00,EUR

            """));

        Assert.Equal((2, 1, 10m, "EUR"), (report.Orders, report.Sales, report.Revenue, report.Currency));
    }

    [Fact]
    public void Payments_of_Stripe_are_in_UTC_and_their_disputes_come_later()
    {
        var history = _files.Read(
            """
            id,Created (UTC),Amount,Currency,Status,Card Fingerprint,Card CVC Status,Dispute Status,Dispute Date (UTC)
            ch_1,2026-03-01 10:00:00,12.50,eur,Paid,f1,pass,lost,2026-03-20 08:00:00
            ch_2,2026-03-02 10:00:00,7.00,eur,Failed,f2,fail,,

            """,
            new ReadOptions { Zone = TimeZoneInfo.FindSystemTimeZoneById("Asia/Tokyo") });

        var payments = ShopFiles.Events(history, "Payment Attempted");
        Assert.Equal("2026-03-01T10:00:00Z", payments[0].GetProperty("timestamp").GetString());
        Assert.Equal("pass", payments[0].GetProperty("properties").GetProperty("cvc_result").GetString());
        Assert.False(payments[1].GetProperty("properties").GetProperty("succeeded").GetBoolean());
        Assert.Equal("2026-03-20T08:00:00Z", Assert.Single(ShopFiles.Events(history, "Payment Disputed"))
            .GetProperty("timestamp").GetString());
    }

    [Fact]
    public void Customer_0_is_a_guest()
    {
        var orders = ShopFiles.Events(_files.Read("""
            Order ID,Order Date,Customer ID,Email,SKU,Quantity,Unit Price
            1,2026-03-14,17,ann@x.example,MUG,1,5
            2,2026-03-15,0,bob@x.example,MUG,1,5
            3,2026-03-16,Guest,,MUG,1,5
            """), "Order Completed");

        Assert.Equal(["17", DerivedIds.FromEmail("bob@x.example")], orders[..2].Select(order =>
            order.GetProperty("userId").GetString()));
        Assert.False(orders[2].TryGetProperty("userId", out _));
    }
}
