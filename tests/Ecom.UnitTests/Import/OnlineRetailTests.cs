using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Import.Customers;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

public sealed class OnlineRetailTests : IDisposable
{
    private const string Header = "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    private History Read(string lines) => _files.Read(Header + lines);

    private JsonElement Single(string lines) => Assert.Single(ShopFiles.Events(Read(lines)));

    [Fact]
    public void The_lines_of_an_invoice_become_one_order_of_its_customer()
    {
        var order = Single("""
            536365,85123A,WHITE HOLDER,6,2010-12-01T08:26,2.55,17850,United Kingdom
            536365,71053,WHITE METAL LANTERN,3,2010-12-01T08:27,3.39,17850,United Kingdom

            """);

        Assert.Equal("Order Completed", order.GetProperty("event").GetString());
        Assert.Equal("online-retail-536365", order.GetProperty("messageId").GetString());
        Assert.Equal("17850", order.GetProperty("userId").GetString());
        Assert.Equal(new DateTimeOffset(2010, 12, 1, 8, 26, 0, TimeSpan.Zero),
            order.GetProperty("timestamp").GetDateTimeOffset());
        Assert.True(order.GetProperty("context").GetProperty("backfill").GetBoolean());
        var properties = order.GetProperty("properties");
        Assert.Equal("536365", properties.GetProperty("order_id").GetString());
        Assert.False(properties.TryGetProperty("currency", out _));
        Assert.Equal(
            """[{"product_id":"85123A","price":2.55,"quantity":6},{"product_id":"71053","price":3.39,"quantity":3}]""",
            properties.GetProperty("products").GetRawText());
    }

    [Fact]
    public void An_invoice_without_a_customer_is_an_anonymous_order()
    {
        var order = Single("536544,21773,DECORATIVE BATHROOM BOTTLE,1,2010-12-01T14:32,2.51,,United Kingdom\n");

        Assert.False(order.TryGetProperty("userId", out _));
        Assert.Equal("order-536544", order.GetProperty("anonymousId").GetString());
    }

    [Fact]
    public void A_cancellation_becomes_a_refund_of_positive_quantities()
    {
        var history = Read("C536391,22556,PLASTERS IN TIN,-12,2010-12-01T10:24,1.65,17548,United Kingdom\n");

        var refund = Assert.Single(ShopFiles.Events(history));
        Assert.Equal("Order Refunded", refund.GetProperty("event").GetString());
        Assert.Equal("C536391", refund.GetProperty("properties").GetProperty("refund_id").GetString());
        var line = refund.GetProperty("properties").GetProperty("products")[0];
        Assert.Equal(12, line.GetProperty("quantity").GetInt32());
        var report = ShopFiles.Report(history);
        Assert.Equal((0, 0, 1, 19.80m), (report.Orders, report.Sales, report.Refunds, report.Refunded));
    }

    [Theory]
    [InlineData("POST")]
    [InlineData("gift_0001_20")]
    [InlineData("BANK CHARGES")]
    [InlineData("m")]
    public void Postage_and_fees_are_not_products(string code)
    {
        var order = Single($"""
            536370,22138,BAKING SET,3,2010-12-01T08:45,4.95,12583,France
            536370,{code},SOMETHING,3,2010-12-01T08:45,18,12583,France

            """);

        var product = Assert.Single(order.GetProperty("properties").GetProperty("products").EnumerateArray());
        Assert.Equal("22138", product.GetProperty("product_id").GetString());
    }

    [Fact]
    public void A_shops_own_codes_and_numbers_are_taken_as_they_are()
    {
        var history = Read("""
            C-1001,TEE-BLK-S,Crew Tee,3,2026-04-10 10:30:02 +0100,19.90,buyer@shop.example,FR
            C-1001,tote-l,Tote,1,2026-04-10 10:30:02 +0100,24.00,buyer@shop.example,FR

            """);

        var report = ShopFiles.Report(history);
        Assert.Equal((1, 2, 1, 83.70m, 0), (report.Orders, report.Lines, report.Sales, report.Revenue, report.Refunds));
        var order = Assert.Single(ShopFiles.Events(history, "Order Completed"));
        Assert.Equal(DerivedIds.FromEmail("Buyer@shop.example"), order.GetProperty("userId").GetString());
        Assert.Equal("tote-l", order.GetProperty("properties").GetProperty("products")[1]
            .GetProperty("product_id").GetString());
        Assert.Equal(new DateTimeOffset(2026, 4, 10, 9, 30, 2, TimeSpan.Zero),
            order.GetProperty("timestamp").GetDateTimeOffset());
    }

    [Theory]
    [InlineData(-56)]
    [InlineData(56)]
    public void A_change_of_stock_is_neither_sale_nor_return(int quantity)
    {
        var history = Read($"536414,22139,,{quantity},2010-12-01T11:52,0,,United Kingdom\n");

        Assert.Empty(ShopFiles.Events(history));
        Assert.Equal(1, history.Rejected.Count);
    }

    [Fact]
    public void Every_line_is_part_of_an_event_or_dropped_on_request()
    {
        var history = _files.Read(Header + """
            1,10001,RED LAMP,1,2010-12-01T08:00,2.00,5,France
            1,10001,RED LAMP,1,2010-12-01T08:00,2.00,5,France
            1,10001,RED LAMP,2,2010-12-01T08:00,2.00,5,France
            1,10001,RED LAMP,1,2010-12-01T08:00,2.00,5,France
            2,10001,RED LAMP,1,2010-12-01T08:00,2.00,5,France
            C3,10001,RED LAMP,-1,2010-12-02T08:00,2.00,5,France
            C3,POST,POSTAGE,-1,2010-12-02T08:00,9.00,5,France

            """, new ReadOptions { RepeatedRows = RepeatedRows.Drop });

        var report = ShopFiles.Report(history);
        Assert.Equal((7, 2, 1), (report.Lines, report.DuplicateLinesInFile, report.LinesNotSent));
        Assert.Equal([2, 1, 1], history.Events.Select(item => item.Lines));
    }

    [Fact]
    public void Events_are_in_order_of_time_and_equal_in_a_second_run()
    {
        const string Lines = """
            2,10001,RED LAMP,1,2010-12-05T08:00,2.00,5,France
            1,10001,RED LAMP,1,2010-12-01T08:00,2.00,5,France

            """;

        var first = ShopFiles.Events(Read(Lines)).Select(item => item.GetRawText()).ToArray();
        var second = ShopFiles.Events(Read(Lines)).Select(item => item.GetRawText());

        Assert.Contains("online-retail-1", first[0], StringComparison.Ordinal);
        Assert.Equal(first, second);
    }

    [Fact]
    public void The_catalogue_takes_the_commonest_name_and_the_last_price_of_what_was_sold()
    {
        var history = Read("""
            1,10001,RED LAMP,1,2010-12-01T08:00,2.00,5,France
            2,10001,RED LAMP,1,2010-12-02T08:00,3.00,5,France
            3,10001,LAMP RED,1,2010-12-03T08:00,2.50,5,France
            4,10001,damaged?,-1,2010-12-04T08:00,0,,France
            5,10002,thrown away,-1,2010-12-04T08:00,0,,France
            6,10003,"κούπα, which?",1,2010-12-04T08:00,1.00,,France
            7,POST,POSTAGE,1,2010-12-04T08:00,18,,France

            """);

        var shop = history.Catalogue.ToShop();
        Assert.Equal(
            [("10001", "RED LAMP", 2.50m), ("10003", "κούπα, which?", 1.00m)],
            shop.Select(product => (product.ProductId, product.Name!, product.Price)));
        Assert.Equal(["5"], history.People.CustomerIds);
    }

    [Fact]
    public void A_noun_that_heads_many_names_in_capitals_becomes_a_category()
    {
        var shop = Read(string.Concat(Enumerable.Range(0, 12).Select(i =>
            $"{i},{10001 + i},LUNCH BAG {(i % 2 == 0 ? "RED RETROSPOT" : "PINK")},1,2010-12-01T08:00,2.00,5,France\n"))
            + "99,20000,CUCKOO CLOCK,1,2010-12-01T08:00,2.00,5,France\n").Catalogue.ToShop();

        Assert.Equal(12, shop.Count(product => product.Category == "Bag"));
        Assert.Null(shop.Single(product => product.ProductId == "20000").Category);
    }

    [Theory]
    [InlineData("2011-12-09T12:50", "2026-11-24T09:00")]
    [InlineData("2026-11-24T08:59", "2026-11-24T09:00")]
    [InlineData("2026-11-10T09:00", "2026-11-24T09:00")]
    [InlineData("2027-01-01T00:00", "2026-11-24T09:00")]
    public void Dates_are_shifted_by_full_weeks_into_the_last_seven_days(string last, string now)
    {
        var from = DateTimeOffset.Parse(last + "Z", System.Globalization.CultureInfo.InvariantCulture);
        var present = DateTimeOffset.Parse(now + "Z", System.Globalization.CultureInfo.InvariantCulture);

        var shift = WeekShift.ToPresent(from, present);

        Assert.Equal(0, shift.Ticks % TimeSpan.FromDays(7).Ticks);
        Assert.True(from + shift <= present);
        Assert.True(from + shift > present.AddDays(-7));
    }
}
