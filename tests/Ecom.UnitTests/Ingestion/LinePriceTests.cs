using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;

namespace Ecom.UnitTests.Ingestion;

public sealed class LinePriceTests
{
    [Theory]
    [InlineData("""{"product_id":"p","price":8,"list_price":10,"cost":4.5,"coupon":"SPRING"}""", 1000L, 450L, "SPRING")]
    [InlineData("""{"product_id":"p","price":8,"discount":"2.00"}""", 1000L, null, null)]
    [InlineData("""{"product_id":"p","price":8}""", null, null, null)]
    [InlineData("""{"product_id":"p","price":8,"cost":0}""", null, 0L, null)]
    public void A_line_keeps_its_list_price_and_its_cost(
        string product, long? listPrice, long? cost, string? coupon)
    {
        var line = Assert.Single(Read.Message<OrderPlaced>(Read.Json(Order(product))).Lines);

        Assert.Equal(800, line.UnitPrice.Amount);
        Assert.Equal((listPrice, cost, coupon), (line.ListPrice?.Amount, line.Cost?.Amount, line.Coupon));
    }

    [Theory]
    [InlineData("list_price", "7", "$.properties.products[0].list_price")]
    [InlineData("list_price", "\"dear\"", "$.properties.products[0].list_price")]
    [InlineData("discount", "-1", "$.properties.products[0].discount")]
    [InlineData("discount", "39999999", "$.properties.products[0].discount")]
    [InlineData("cost", "-1", "$.properties.products[0].cost")]
    public void An_invalid_secondary_price_is_reported_and_the_line_is_kept(
        string field, string value, string path)
    {
        var read = Read.Json(Order($$"""{"product_id":"p","price":8,"{{field}}":{{value}}}"""));

        Assert.Null(Assert.Single(Read.Message<OrderPlaced>(read).Lines).ListPrice);
        Assert.Equal(path, Assert.Single(read.Ignored).Path);
    }

    [Fact]
    public void Lines_of_one_product_have_the_mean_prices_of_their_units()
    {
        var order = Read.Message<OrderPlaced>(Read.Json(Order("""
            {"product_id":"p","price":8,"list_price":10,"quantity":3}, {"product_id":"p","price":10,"cost":4}
            """)));

        var line = Assert.Single(order.Lines);
        Assert.Equal((4, 850L), (line.Quantity, line.UnitPrice.Amount));
        Assert.Equal((1000L, 400L), (line.ListPrice!.Amount, line.Cost!.Amount));
    }

    [Fact]
    public void A_product_has_a_cost() => Assert.Equal(
        450, Read.Message<ProductChanged>(Read.Product(new { product_id = "p", name = "P", cost = 4.5 })).Cost!.Amount);

    private static string Order(string products) => $$"""
        {"type":"track","event":"Order Completed","userId":"u","properties":{"order_id":"o","products":[{{products}}]} }
        """;
}
