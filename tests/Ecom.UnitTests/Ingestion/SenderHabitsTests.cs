using System.Text;
using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Formats;
using Ecom.Ingestion.Vocabulary;

namespace Ecom.UnitTests.Ingestion;

/// <summary>Tests names and values from senders that were not written for this platform.</summary>
public sealed class SenderHabitsTests
{
    [Theory]
    [InlineData("Order Completed")]
    [InlineData("order_completed")]
    [InlineData("OrderCompleted")]
    [InlineData("ORDER-COMPLETED")]
    [InlineData("Completed Order")]
    public void A_known_event_is_known_however_its_name_is_written(string name)
    {
        var order = Read.Message<OrderPlaced>(Read.Track(
            name, new { order_id = "o1", products = new[] { new { product_id = "MUG", price = 10 } } }));

        Assert.Equal(1000, order.Total.Amount);
    }

    [Fact]
    public void Fields_may_be_named_in_camel_case_and_products_by_id()
    {
        var lines = new[] { new { id = "MUG", price = 10, listPrice = 12 } };
        var order = Read.Message<OrderPlaced>(Read.Track("Order Completed", new { orderId = "o1", products = lines }));

        Assert.Equal("o1", order.OrderId);
        Assert.Equal(("MUG", 1200L), (order.Lines[0].ProductId, order.Lines[0].ListPrice?.Amount));
    }

    [Theory]
    [InlineData("1,234.50", 123450)]
    [InlineData("1.234,50", 123450)]
    [InlineData("12,5", 1250)]
    [InlineData("1.250", 125)]
    public void Formatted_amounts_are_accepted_if_unambiguous(string price, long minor) => Assert.Equal(
        minor, Read.Message<OrderPlaced>(Read.Track(
            "Order Completed", new { order_id = "o1", products = new[] { new { sku = "MUG", price } } })).Total.Amount);

    [Theory]
    [InlineData("1,250")]
    [InlineData("1,2,3.4")]
    [InlineData("$5")]
    [InlineData("ten")]
    public void Other_texts_are_not_amounts(string price) => Read.Rejected(
        Read.Track("Product Added", new { sku = "MUG", quantity = price }), "not_a_number", "$.properties.quantity");

    [Fact]
    public void Products_without_an_id_are_reported()
    {
        object?[] products = [new { sku = "MUG" }, new { name = "Tee" }, null];
        var read = Read.Track("Product List Viewed", new { products });

        Assert.Equal(["MUG"], Read.Message<Interaction>(read).ProductIds);
        Assert.Equal(
            ["$.properties.products[1].product_id", "$.properties.products[2].product_id"],
            read.Ignored.Select(one => one.Path));
    }

    [Fact]
    public void A_page_may_state_its_address_alone() => Assert.Equal("/mugs", Read.Message<Interaction>(Read.Json(
        """{"type":"page","userId":"u","properties":{"url":"https://shop.example/mugs?mail=a"} }""")).PagePath);

    [Fact]
    public void An_order_with_an_unknown_name_is_a_custom_event_and_the_result_says_so() => Assert.Contains(
        Read.Track("Order Placed", new { order_id = "o1", products = new[] { new { sku = "MUG", price = 5 } } })
            .Ignored,
        one => one is { Path: "$.event", Reason: "value_unknown" });

    [Theory]
    [InlineData("products")]
    [InlineData("total")]
    [InlineData("subtotal")]
    [InlineData("revenue")]
    [InlineData("discount")]
    [InlineData("shipping")]
    [InlineData("tax")]
    public void An_update_reports_what_it_leaves_unchanged(string name) => Assert.Contains(
        Read.Track("Order Updated", new Dictionary<string, object> { ["order_id"] = "o1", [name] = 30 }).Ignored,
        one => one.Path == $"$.properties.{name}");

    [Theory]
    [InlineData("data")]
    [InlineData("data_base64")]
    public void The_data_of_a_cloud_event_may_be_text_or_bytes(string member)
    {
        const string Data = """{"userId":"u","order_id":"o1","products":[{"sku":"MUG","price":10}]}""";
        var formats = new CloudEvents(new EventVocabulary(new MoneyConverter("GBP", []), Read.Personal, 10, []));
        var json = JsonSerializer.SerializeToUtf8Bytes(new Dictionary<string, string>
        {
            ["type"] = "com.example.order.completed",
            [member] = member == "data" ? Data : Convert.ToBase64String(Encoding.UTF8.GetBytes(Data)),
        });

        var read = Read.Json(Encoding.UTF8.GetString(formats.Translate(json).Span));

        Assert.Equal("o1", Read.Message<OrderPlaced>(read).OrderId);
    }

    [Theory]
    [InlineData("com.example.order.cancelled", "order cancelled")]
    [InlineData("shop/OrderCancelled.v2", "Order Cancelled")]
    [InlineData("com.example.purchase-order.cancelled", "com.example.purchase-order.cancelled")]
    [InlineData("erp:PurchaseOrderCancelled", "erp:PurchaseOrderCancelled")]
    [InlineData("com.example.wishlist.product.added", "Product Added to Wishlist")]
    public void A_type_names_an_event_by_its_last_complete_segments(string type, string name)
    {
        var formats = new CloudEvents(new EventVocabulary(new MoneyConverter("GBP", []), Read.Personal, 10, []));

        var json = formats.Translate(JsonSerializer.SerializeToUtf8Bytes(new { type, data = new { userId = "u" } }));

        Assert.Equal(name, JsonElement.Parse(json.Span).GetProperty("event").GetString());
    }

    [Fact]
    public void Google_events_with_times_of_their_own_get_the_same_ids_when_they_come_again()
    {
        var body = """
            {"client_id":"1.2","events":[
             {"name":"refund","timestamp_micros":1773220503000000,"params":{"transaction_id":"T1","value":20}}]}
            """u8.ToArray();

        Assert.Equal(ReadId(), ReadId());

        string? ReadId() => JsonElement.Parse(GoogleAnalytics.Translate(body, 10).Events[0].Span)
            .GetProperty("messageId").GetString();
    }

    [Fact]
    public void An_alias_in_a_cloud_event_links_its_two_ids()
    {
        var formats = new CloudEvents(new EventVocabulary(new MoneyConverter("GBP", []), Read.Personal, 10, []));
        var json = """{"type":"com.example.signed-in","data":{"type":"alias","userId":"u","previousId":"a"}}"""u8;

        var read = Read.Json(Encoding.UTF8.GetString(formats.Translate(json.ToArray()).Span));

        Assert.Equal("a", Read.Message<CustomerIdentified>(read).AnonymousId);
    }
}
