using System.Text;
using Ecom.Contracts.Orders;
using Read = Ecom.UnitTests.Ingestion.Read;

namespace Ecom.UnitTests.Import;

/// <summary>Ingestion accepts everything that the importer sends.</summary>
public sealed class AcceptanceTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void Ingestion_accepts_orders_refunds_customers_payments_and_products_of_an_export()
    {
        var history = _files.Read(ShopFiles.Transpose("""
            Name                      | #2                        | #1                        | #1
            Email                     | b@shop.example            | a@shop.example            | a@shop.example
            Financial Status          | refunded                  | paid                      |
            Accepts Marketing         | yes                       | no                        |
            Currency                  | EUR                       | EUR                       |
            Subtotal                  | 10.00                     | 20.00                     |
            Shipping                  | 4.00                      | 4.00                      |
            Taxes                     | 0.00                      | 0.00                      |
            Total                     | 14.00                     | 24.00                     |
            Discount Code             |                           | SPRING                    |
            Created at                | 2026-02-02 10:00:00 +0100 | 2026-02-01 10:00:00 +0100 |
            Lineitem quantity         | 2                         | 1                         | 1
            Lineitem name             | Mug                       | Mug                       | Tee
            Lineitem price            | 5.00                      | 5.00                      | 15.00
            Lineitem compare at price | 6.00                      |                           |
            Lineitem sku              | MUG                       | MUG                       | TEE
            Billing Country           | DE                        | DE                        |
            Shipping Country          | FR                        | DE                        |
            Refunded Amount           | 14.00                     | 0.00                      |
            Payment ID                | p2                        | p1                        |
            """));

        var read = history.Events.Select(item => Read.Json(Encoding.UTF8.GetString(item.Json.Span))).ToArray();

        Assert.All(read, item =>
        {
            Assert.Null(item.Rejection);
            Assert.Empty(item.RejectedLines);
            Assert.Empty(item.Ignored);
        });
        Assert.Equal(7, read.Length);
        var order = read.Select(item => item.Message).OfType<OrderPlaced>().First();
        Assert.Equal((2_400, "DE", "SPRING"), (order.Total.Amount, order.Country, Assert.Single(order.Coupons)));
        Assert.All(ShopFiles.Products(history), product => Assert.Null(Read.Product(product).Rejection));
    }
}
