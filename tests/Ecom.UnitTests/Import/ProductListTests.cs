using System.Text.Json;
using Ecom.Import.Mappings;

namespace Ecom.UnitTests.Import;

/// <summary>Carts, lists and payments keep their products.</summary>
public sealed class ProductListTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("view_cart", "Cart Viewed")]
    [InlineData("begin_checkout", "Checkout Started")]
    [InlineData("view_item_list", "Product List Viewed")]
    public void The_items_of_an_event_are_its_products(string provided, string name)
    {
        var history = _files.Read([_files.Write("events.json", $$"""
            {"event_name":"{{provided}}","event_timestamp":"1773220503000000","user_pseudo_id":"b",
             "items":[{"item_id":"A"},{"item_id":"B"}]}
            """)]);

        Assert.Equal("A B", GetProducts(Assert.Single(ShopFiles.Events(history, name))));
    }

    [Fact]
    public void Rows_of_one_visitor_and_instant_are_one_cart()
    {
        var history = _files.Read("""
            event_name,event_timestamp,user_pseudo_id,item_id
            view_cart,1773220503000000,ann,A
            view_cart,1773220503000000,ann,B
            view_cart,1773220503000000,bob,C
            view_cart,1773220509000000,bob,D
            """);

        Assert.Equal(["A B", "C", "D"], ShopFiles.Events(history, "Cart Viewed").Select(GetProducts).Order());
    }

    [Fact]
    public void The_payment_of_an_order_has_its_goods_and_gift_cards()
    {
        var shopify = MappingFile.Presets.Single(preset => preset.Name == "shopify-orders");
        var mapping = shopify with
        {
            Fields = new Dictionary<string, Columns>(shopify.Fields) { ["giftCardAmount"] = new(["Gifts"]) },
        };
        var file = _files.Write("orders.csv", ShopFiles.Transpose("""
            Name              | #1                        | #1
            Financial Status  | paid                      |
            Created at        | 2026-03-14 10:00:00 +0000 | 2026-03-14 10:00:00 +0000
            Lineitem quantity | 2                         | 1
            Lineitem name     | Mug                       | Gift card
            Lineitem price    | 5.00                      | 25.00
            Lineitem sku      | MUG                       | GIFT
            Payment ID        | pay-1                     |
            Gifts             | 25.00                     |
            """));

        var payment = Assert.Single(ShopFiles.Events(_files.Read([file], own: [mapping]), "Payment Attempted"));

        Assert.Equal("MUG GIFT", GetProducts(payment));
        Assert.Equal(25m, payment.GetProperty("properties").GetProperty("gift_card_amount").GetDecimal());
    }

    private static string GetProducts(JsonElement item) => string.Join(' ', item.GetProperty("properties")
        .GetProperty("products").EnumerateArray().Select(product => product.GetProperty("product_id").GetString()));
}
