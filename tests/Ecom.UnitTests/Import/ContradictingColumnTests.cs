using Ecom.Import.Mappings;

namespace Ecom.UnitTests.Import;

/// <summary>Tables whose columns contradict each other unless they are read together.</summary>
public sealed class ContradictingColumnTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    // Refunds with accounting signs.
    [InlineData("""
        Order ID,Date,Email,SKU,Quantity,Price,Refund Amount
        102,2026-03-16,bob@example.com,MUG,3,10.00,-30.00
        """, 1, 30, 1, 30)]
    [InlineData("""
        Order ID,Date,Email,SKU,Quantity,Price,Qty Refunded,Refund Amount
        103,2026-03-16,bob@example.com,MUG,2,20.00,1,15.00
        """, 1, 40, 1, 15)]
    // Returns marked by a document type or a negative amount.
    [InlineData("""
        Transaction Type,Invoice No,Date,Email,SKU,Quantity,Unit Price,Currency
        Invoice,1,15/03/2026,ann@example.com,MUG,2,10.00,GBP
        Refund Receipt,2,16/03/2026,ann@example.com,MUG,1,10.00,GBP
        """, 1, 20, 1, 10)]
    [InlineData("""
        Invoice No,Date,Email,Item,Quantity,Unit Price,Amount,Currency
        1001,15/03/2026,ann@example.com,Mug,2,10.00,20.00,GBP
        1002,16/03/2026,ann@example.com,Mug,1,10.00,-10.00,GBP
        """, 1, 20, 1, 10)]
    [InlineData("""
        Order ID,Date,Email,SKU,Quantity,Unit Price,Order Total
        1001,15/03/2026,ann@example.com,MUG,2,10.00,20.00
        1002,16/03/2026,ann@example.com,MUG,1,10.00,-10.00
        """, 1, 20, 1, 10)]
    // A discount that is already deducted from the amounts, as a sum and as a percentage.
    [InlineData("""
        Order ID,Date,Email,SKU,Quantity,Discount,Line Total,Order Total
        101,2026-03-16,bob@example.com,MUG,2,2.00,18.00,18.00
        """, 1, 18, 0, 0)]
    [InlineData("""
        Invoice Number,Invoice Date,Email,SKU,Quantity,Unit Price,Discount,Line Amount,Currency
        INV-1,15/03/2026,ann@example.com,TEE,2,20.00,25,30.00,GBP
        """, 1, 30, 0, 0)]
    // A coupon that only the total shows.
    [InlineData("""
        Order ID,Date,Email,SKU,Quantity,Price,Coupon Code,Shipping Cost,Order Total
        101,2026-03-15,ann@example.com,MUG,4,10.00,SPRING,5.00,41.00
        """, 1, 36, 0, 0)]
    public void Columns_are_interpreted_together(string text, int sales, int revenue, int refunds, int refunded)
    {
        var report = ShopFiles.Report(_files.Read(text));

        Assert.Equal(
            (sales, revenue, refunds, refunded, 0),
            (report.Sales, report.Revenue, report.Refunds, report.Refunded, report.Rejected));
    }

    [Fact]
    public void A_discount_that_is_derived_from_a_total_with_tax_is_not_sent()
    {
        var history = _files.Read("""
            Order ID,Date,Email,SKU,Quantity,Price,Coupon Code,Tax,Order Total
            101,2026-03-15,ann@example.com,MUG,1,120.00,TEN,8.64,116.64
            """);

        var order = Assert.Single(ShopFiles.Events(history, "Order Completed")).GetProperty("properties");
        Assert.Equal(8.64m, order.GetProperty("tax").GetDecimal());
        Assert.False(order.TryGetProperty("discount", out _));
    }

    [Theory]
    [InlineData("Discount", "10.00", "discount=order-amount")]
    [InlineData("Coupon Code", "TWOFORONE", "amountPer=unit")]
    public void Two_for_the_price_of_one_keep_their_price(string column, string value, string answer)
    {
        var history = _files.Read($"""
            Order ID,Date,Email,SKU,Quantity,Price,{column},Order Total
            101,2026-03-15,ann@example.com,MUG,2,10.00,{value},10.00
            """, ShopFiles.Answer(answer));

        var order = Assert.Single(ShopFiles.Events(history, "Order Completed")).GetProperty("properties");
        Assert.Equal(10, order.GetProperty("products")[0].GetProperty("price").GetDecimal());
        Assert.Equal(10, order.GetProperty("discount").GetDecimal());
    }

    [Theory]
    [InlineData("New", "Failed", 0)]
    [InlineData("Open", "Voided", 0)]
    [InlineData("Processing", "Expired", 0)]
    [InlineData("Shipped", "Unpaid", 1)]
    public void An_order_whose_payment_failed_is_not_a_sale(string status, string payment, int sales)
    {
        var report = ShopFiles.Report(_files.Read($"""
            Order ID,Date,Email,Order Status,Payment Status,SKU,Quantity,Price
            101,2026-03-15,ann@example.com,{status},{payment},MUG,2,10.00
            """));

        Assert.Equal(sales, report.Sales);
    }

    [Theory]
    [InlineData("Email", "-")]
    [InlineData("Email", "none")]
    [InlineData("Customer ID", "WALK-IN")]
    [InlineData("Customer ID", "Laufkundschaft")]
    public void A_placeholder_customer_from_a_till_is_ignored(string column, string nobody)
    {
        var history = _files.Read($"""
            Receipt No,Date,{column},Item,Quantity,Price
            1,2026-03-15 10:00,{nobody},Mug,2,10.00
            2,2026-03-15 11:00,{nobody},Mug,2,10.00
            """);

        Assert.Empty(history.People.CustomerIds);
        Assert.Equal(2, ShopFiles.Report(history).Sales);
    }

    [Fact]
    public void Restarted_order_numbers_do_not_merge_orders_of_two_customers()
    {
        const string Text = """
            Receipt No,Date,Email,SKU,Quantity,Price
            1,2026-03-15,ann@example.com,MUG,2,10.00
            1,2026-04-20,bob@example.com,TEE,1,20.00
            """;

        var history = _files.Read(Text);
        Assert.Contains("\"order\": \"Date + Receipt No\"", Assert.Single(history.Rejected.Reasons).Key,
            StringComparison.Ordinal);

        var own = MappingFile.Load(_files.Write("own.json", """
            {
              "name": "till", "holds": "orders",
              "fields": {
                "order": "Date + Receipt No", "time": "Date", "email": "Email", "product": "SKU",
                "quantity": "Quantity", "price": "Price"
              }
            }
            """));
        Assert.Equal(2, ShopFiles.Report(_files.Read([_files.Write("till.csv", Text)], own: own)).Sales);
    }
}
