using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>
/// Made-up exports in the layouts of marketplaces and tills, each with the figures of its own report.
/// </summary>
public sealed class LayoutTests : IDisposable
{
    private const string AmazonOrders = """
        amazon-order-id         | 1          | 2                             | 3          | 4
        purchase-date           | 2026-03-14 | 2026-03-15                    | 2026-03-16 | 2026-03-17
        order-status            | Shipped    | Shipped - Waiting for Pick Up | Shipped    | Pending
        sku                     | TRAY       | LAMP                          | TRAY       | MAT
        quantity                | 2          | 1                             | 1          | 1
        currency                | USD        | USD                           | USD        | USD
        item-price              | 100.00     | 50.00                         | 50.00      | 20.00
        item-tax                | 8.00       | 4.00                          | 4.00       |
        shipping-price          |            | 5.00                          | 6.00       |
        shipping-tax            |            | 0.40                          |            |
        ship-promotion-discount |            |                               | 6.00       |
        """;

    private const string AmazonTransactions = """
        date/time         | Mar 1, 2026 1:02:03 AM PST | Mar 9, 2026 1:02:03 AM PDT
        settlement id     | 9                          | 9
        type              | Order                      | Refund
        order id          | 1                          | 1
        sku               | TRAY                       | TRAY
        quantity          | 1                          | 1
        product sales     | 50.00                      | GOODS
        product sales tax | 4.00                       | 0
        shipping credits  | 5.00                       | SHIPPING
        other             | 0                          | 0
        """;

    private const string Items = "product_name:Fern print|product_option_name:A4|quantity:2|price:10.0|total:20.0;"
        + "product_name:Moth pin|product_option_name:|quantity:1|price:4.0|total:4.0";

    private const string Loyverse = """
        Date,Receipt number,Receipt type,Gross sales,Discounts,Net sales,Taxes,Description,Status
        14/03/2026 10:00,7-1,Sale,10.00,1.00,9.00,0.00,"2 x Plum tart, 1 x Cocoa",Closed
        18/03/2026 14:00,7-2,Sale,3.00,3.00,0.00,0.00,1 x Cocoa,Closed
        18/03/2026 15:00,7-3,Sale,3.00,0.00,3.00,0.00,1 x Cocoa,Cancelled
        19/03/2026 15:00,7-4,Refund,-3.00,0.00,-3.00,0.00,1 x Cocoa,Closed
        """;

    private const string Etsy = """
        Sale Date,Item Name,Quantity,Price,Discount Amount,Order Sales Tax,Transaction ID,Listing ID,Ship City,Order ID
        3/14/2026,Bead ring,1,5,9,2,71,81,Northtown,
        3/14/2026,Silk wrap,1,40,0,0,72,82,Northtown,
        """;

    private const string WooCommerce = """
        Order Number          | 501        | 502
        Order Status          | Completed  | Completed
        Order Date            | 2026-03-14 | 2026-03-15
        Email (Billing)       | a@x.example | b@x.example
        Order Shipping Amount | 4          | 4
        Order Refund Amount   | 5          | 0
        Order Total Amount    | 24         | 19
        SKU                   | KITE       |
        Quantity (- Refund)   | 2          |
        Item Cost             | 10         |
        """;

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("USD", "3 sales, 4 units: 200 - 0 + 5 + 16.4 = 221.4, refunded 0")]
    [InlineData("EUR", "3 sales, 4 units: 200 - 0 + 5 + 0 = 205, refunded 0")]
    public void Amazon_adds_tax_in_America_and_includes_it_in_Europe(string currency, string expected) =>
        Assert.Equal(expected, Show(ShopFiles.Transpose(AmazonOrders.Replace("USD", currency))));

    [Fact]
    public void The_tax_of_another_marketplace_is_asked() => Assert.Equal("shop.csv:tax", Assert.Single(
        Assert.Throws<SetupException>(() => Read(ShopFiles.Transpose(AmazonOrders.Replace("USD", "MXN")))).Prompts).Id);

    [Fact]
    public void An_answer_changes_a_status_that_the_preset_knows() =>
        Assert.StartsWith("4 sales, 5 units: 220", Show(ShopFiles.Transpose(AmazonOrders), "status.Pending=sale"));

    [Theory]
    [InlineData("0", "-5.00", "5", "5 5 -")]
    [InlineData("-50.00", "-5.00", "55", "- 5 [{TRAY 50 1}]")]
    [InlineData("0", "0", "0", "")]
    public void A_refund_without_goods_refunds_its_own_amount(string goods, string shipping, string sum, string events)
    {
        var text = ShopFiles.Transpose(AmazonTransactions.Replace("GOODS", goods).Replace("SHIPPING", shipping));

        Assert.Equal($"1 sales, 1 units: 50 - 0 + 5 + 4 = 59, refunded {sum}", Show(text));
        Assert.Equal(events, ShopFiles.Show(ShopFiles.Events(Read(text), "Order Refunded"), "total shipping products"));
    }

    [Theory]
    [InlineData("Number,Date,Items,Item count,Total price,Total shipping,Total tax")]
    [InlineData("Order,Date,Wibble,Pieces,Order Total,Shipping,Tax")]
    public void Lines_that_are_packed_as_keys_and_values_are_split(string header) => Assert.Equal(
        "1 sales, 3 units: 24 - 0 + 3 + 2.4 = 29.4, refunded 0",
            Show($"{header}\nA-1,2026-03-14,{Items},3,29.4,3,2.4"));

    [Theory]
    [InlineData]
    [InlineData("discount=line-amount")]
    public void A_free_receipt_of_Loyverse_keeps_its_discount(params string[] answers) =>
        Assert.Equal("2 sales, 4 units: 13 - 4 + 0 + 0 = 9, refunded 3", Show(Loyverse, answers));

    [Fact]
    public void Loyverse_lists_its_items_before_and_after_discounts() => Assert.Equal(
        "1 sales, 2 units: 8 - 1 + 0 + 0.7 = 7.7, refunded 4", Show("""
            Date,Receipt number,Receipt type,SKU,Item,Quantity,Gross sales,Discounts,Net sales,Taxes,Status
            20/05/2026 16:14,3-1,Sale,10237,Lemon slice,2.000,8.00,1.00,7.00,0.70,Closed
            20/05/2026 16:50,3-2,Refund,10237,Lemon slice,-1.000,-4.00,0.00,-4.00,-0.00,Closed
            """, "tax=added"));

    [Fact]
    public void Odoo_names_columns_by_their_paths_and_leaves_a_free_line_empty()
    {
        var text = ShopFiles.Transpose("""
            order_line/order_id/date_order | 3/14/2026 6:00  | 3/14/2026 6:00   | 3/16/2026 8:00
            order_line/order_id/name       | SO1             | SO1              | SO2
            order_line/order_partner_id    | Firm One        | Firm One         | Firm Two
            order_line/name                | [R10] Hemp rope | [H20] Brass hook | [S30] Swatch
            order_line/product_uom_qty     | 2.5             | 4                | 1
            order_line/price_unit          | 40              | 5                | 0
            order_line/price_subtotal      | 100             | 18               |
            order_line/order_id/state      | Sale Order      | Sale Order       | Sale Order/Done
            """);

        Assert.Equal("2 sales, 7.5 units: 120 - 2 + 0 + 0 = 118, refunded 0", Show(text));
        Assert.Equal("H20; R10; S30", ShopFiles.Show(ShopFiles.Products(Read(text)), "product_id"));
    }

    [Theory]
    [InlineData("Order Date,SKU,Order Id,Listing Title,Order Price,Buyer Username")]
    [InlineData("Order Date,SKU,Order Id,Listing Title,Line Total,Buyer Username")]
    public void A_line_without_a_SKU_is_known_by_its_title(string header) => Assert.Equal(
        "Belt; S1", ShopFiles.Show(ShopFiles.Products(Read(
            $"{header}\n03/14/2026,S1,a1,Scarf,$12.00,k1\n03/14/2026,,a1,Belt,$9.00,k1")), "product_id"));

    [Fact]
    public void Shopee_leaves_out_cancelled_orders() => Assert.Equal(
        "1 sales, 2 units: 120000 - 0 + 0 + 0 = 120000, refunded 0", Show(ShopFiles.Transpose("""
            Mã đơn hàng         | A1               | A2
            Ngày đặt hàng       | 2026-03-14 09:00 | 2026-03-15 09:00
            Trạng Thái Đơn Hàng | Hoàn thành       | Đã hủy
            Tên sản phẩm        | Cốc sứ           | Đèn bàn
            Cân nặng sản phẩm   | 0.400            | 1.200
            Giá gốc             | 90000.00         | 400000.00
            Giá ưu đãi          | 60000.00         | 300000.00
            Số lượng            | 2                | 1
            """).Normalize(System.Text.NormalizationForm.FormD)));

    [Fact]
    public void A_custom_amount_of_Square_is_a_sale_but_no_product()
    {
        var history = Read("""
            Date,Time,Item,Qty,Gross Sales,Net Sales,Transaction ID
            2026-03-14,10:00:00,Custom Amount,1,$7.00,$7.00,T1
            2026-03-14,10:00:00,Rye loaf,2,$12.00,$12.00,T1
            """);

        Assert.Equal(19, ShopFiles.Report(history).Revenue);
        Assert.Equal([("Rye loaf", 2)], history.Catalogue.BestSellers);
    }

    [Fact]
    public void An_export_without_order_numbers_is_refused_and_its_lines_are_no_orders()
    {
        Assert.Contains("Order ID is empty", Assert.Throws<SetupException>(() => Read(Etsy)).Message);
        Assert.Equal("1 sales, 2 units: 45 - 9 + 0 + 2 = 38, refunded 0",
            Show(Etsy, "column.order=Sale Date + Ship City"));
        Assert.StartsWith(
            "the discount is more than", Read(Etsy, "column.order=Transaction ID").Rejected.Reasons.Keys.Single());
    }

    [Fact]
    public void A_column_for_each_product_is_named_and_read()
    {
        const string Sheet = """
            datetime,day of week,total,plain bread,jam,americano,scone
            14/03/2026 10:00,Sat,12000,2,1,,
            15/03/2026 11:00,Sun,9000,,,1,
            15/03/2026 11:00,Sun,14000,1,,2,
            """;

        Assert.Contains("Each product has a column", Assert.Throws<SetupException>(() => _files.Read(Sheet)).Message);
        Assert.Equal("3 sales, 7 units: 35000 - 0 + 0 + 0 = 35000, refunded 0",
            Show(Sheet, "column.product=each-column"));
    }

    [Fact]
    public void WooCommerce_stays_known_without_its_names_and_counts_an_order_without_lines() => Assert.Equal(
        "2 sales, 3 units: 35 - 0 + 8 + 0 = 43, refunded 5", Show(ShopFiles.Transpose(WooCommerce)));

    [Fact]
    public void Times_without_dates_are_refused_in_one_sentence() => Assert.Equal(
        "shop.csv: Order Date has times of day but no dates. Export the file again with the dates.",
        Assert.Throws<SetupException>(() => Read(ShopFiles.Transpose(WooCommerce.Replace("2026-03-1", "08:0"))))
            .Message);

    [Fact]
    public void A_known_export_without_its_status_asks_which_rows_are_sales() => Assert.Equal(
        "shop.csv:column.status",
        Assert.Single(_files.Preview([_files.Write("shop.csv", ShopFiles.Transpose(
            WooCommerce.Replace("Order Status ", "Tila         ")))]).Reader.OpenQuestions).Id);

    [Fact]
    public void Sizes_that_share_a_SKU_stay_apart_and_lines_find_them_by_name()
    {
        var products = _files.Write("products.csv", """
            Handle,Title,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price
            boot,Boot,36,B,1,100
            boot,,37,B,2,100
            boot,,38,B,4,100
            """);
        var orders = _files.Write("orders.csv", """
            Name,Financial Status,Created at,Lineitem quantity,Lineitem name,Lineitem sku,Lineitem requires shipping
            #1,paid,2026-03-14,1,Boot - 37,B,true
            #2,paid,2026-03-15,1,Boot - 45,B,true
            """);

        var history = _files.Read([products, orders]);
        var stored = ShopFiles.Products(history).Where(one => one.TryGetProperty("aliases", out _)).ToDictionary(
            one => one.GetProperty("aliases")[0].GetString()!, one => one.GetProperty("product_id").GetString());
        var later = _files.Read([orders], new() { FindProduct = stored.GetValueOrDefault });

        Assert.Equal("B -; B-36 1; B-37 2; B-38 4", ShopFiles.Show(ShopFiles.Products(history), "product_id stock"));
        Assert.All([history, later], one => Assert.Matches(
            @"^\[\{B-37 .*; \[\{B ", ShopFiles.Show(ShopFiles.Events(one, "Order Completed"), "products")));
    }

    private History Read(string text, params string[] answers)
    {
        var (reader, history) = _files.Preview([_files.Write("shop.csv", text)], ShopFiles.Answer(answers));
        reader.RequireAnswers();
        return history;
    }

    private string Show(string text, params string[] answers)
    {
        var report = ShopFiles.Report(Read(text, answers));
        var sums = report.Sums!;
        Assert.Equal(0, report.Rejected);
        return $"{report.Sales} sales, {sums.Units:0.##} units: {sums.Goods:0.##} - {sums.Discounts:0.##} + "
            + $"{sums.Shipping:0.##} + {sums.Tax:0.##} = {sums.Total:0.##}, refunded {report.Refunded:0.##}";
    }
}
