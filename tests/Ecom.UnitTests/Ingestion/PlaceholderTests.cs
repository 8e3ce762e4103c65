using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Shops.Cleaning;

namespace Ecom.UnitTests.Ingestion;

/// <summary>Tests placeholder ids that broken senders use for everybody without an id.</summary>
public sealed class PlaceholderTests
{
    [Theory]
    [InlineData("null")]
    [InlineData("UNDEFINED")]
    [InlineData("None")]
    [InlineData("nil")]
    [InlineData("(null)")]
    [InlineData("<nil>")]
    [InlineData("undefined-undefined")]
    [InlineData("NaN")]
    [InlineData("-nan(ind)")]
    [InlineData("false")]
    [InlineData("[object Object]")]
    [InlineData("[OBJECT WINDOW]")]
    [InlineData("Array")]
    [InlineData("HASH(0x55d0c8a3)")]
    [InlineData("<__main__.User object at 0x7f3a2c>")]
    [InlineData("com.shop.User@1b6d3586")]
    [InlineData("System.String[]")]
    [InlineData("%!s(<nil>)")]
    [InlineData("{{ visitor.id }}")]
    [InlineData("user-{{id}}")]
    [InlineData("${userId}")]
    [InlineData("#{user.id}")]
    [InlineData("<%= current_user.id %>")]
    [InlineData("{userId}")]
    [InlineData("%USER_ID%")]
    [InlineData("$user_id")]
    [InlineData("*|UNIQID|*")]
    [InlineData("[[ customer ]]")]
    [InlineData("%7B%7Bid%7D%7D")]
    [InlineData("%s")]
    [InlineData("-")]
    [InlineData("...")]
    [InlineData("\u200B\u00A0")]
    [InlineData("{}")]
    [InlineData("00000000-0000-0000-0000-000000000000")]
    [InlineData("{00000000000000000000000000000000}")]
    public void A_placeholder_id_is_recognised(string id) => Assert.True(Placeholders.Contains(id));

    [Theory]
    [InlineData("null-42")]
    [InlineData("none1")]
    [InlineData("Nullmeier")]
    [InlineData("undefined_behaviour_fan")]
    [InlineData("0")]
    [InlineData("000")]
    [InlineData("00000000-0000-0000-0000-000000000001")]
    [InlineData("{6F9619FF-8B86-D011-B42D-00CF4FC964FF}")]
    [InlineData("{abcdefabcdefabcdefabcdefabcdef12}")]
    [InlineData("jo.nil@example.org")]
    [InlineData("gid://shopify/Customer/7")]
    [InlineData("auth0|5f7c8ec7c33c6c004bbafe82")]
    [InlineData("$DAVID")]
    [InlineData("50% off")]
    [InlineData("#1001")]
    [InlineData("(A) 12")]
    [InlineData("Ω")]
    [InlineData("顧客")]
    [InlineData("🦊")]
    public void A_plausible_real_id_is_not_a_placeholder(string id) =>
        Assert.False(Placeholders.Contains(id));

    [Theory]
    [InlineData("""{"event":"Cart Viewed","userId":"undefined"}""", "$.userId")]
    [InlineData("""{"event":"Cart Viewed","anonymousId":"{{ visitor.id }}"}""", "$.anonymousId")]
    [InlineData("""{"type":"identify","userId":"null","anonymousId":"a"}""", "$.userId")]
    [InlineData("""{"event":"Product Viewed","userId":"u","properties":{"sku":"NaN"}}""", "$.properties.sku")]
    [InlineData(
        """{"event":"Order Cancelled","userId":"u","properties":{"order_id":"None"}}""", "$.properties.order_id")]
    public void An_event_that_needs_the_id_is_rejected_with_its_path(string json, string path) =>
        Read.Rejected(Read.Json(json), "placeholder_id", path);

    [Fact]
    public void An_event_with_another_valid_id_is_accepted_without_the_placeholder()
    {
        var read = Read.Json("""
            {"event":"Product Viewed","messageId":"null","userId":"u","anonymousId":"undefined",
             "context":{"device":{"id":"00000000-0000-0000-0000-000000000000"}},
             "properties":{"product_id":"[object Object]","sku":"p","session_id":"nil"}}
            """);

        var view = Read.Message<Interaction>(read);
        Assert.Equal(("u", null, "p"), (view.CustomerId, view.AnonymousId, view.ProductId));
        Assert.Equal((null, null), (view.Source.DeviceId, view.Source.SessionId));
        Assert.Equal(read.EventId.ToString(), read.MessageId);
        Assert.Null(read.Link);
        Assert.Equal(
            [
                "$.anonymousId", "$.context.device.id", "$.messageId", "$.properties.product_id",
                "$.properties.session_id",
            ],
            read.Ignored.Select(value => value.Path).Order(StringComparer.Ordinal));
        Assert.All(read.Ignored, value => Assert.Equal("placeholder_id", value.Reason));
    }

    [Fact]
    public void A_refund_with_a_placeholder_order_id_is_still_a_refund()
    {
        var read = Read.Track("Order Refunded", new { order_id = "null", refund_id = "None", total = 5 });

        var refund = Read.Message<OrderRefunded>(read);
        Assert.Equal((null, "m1"), (refund.OrderId, refund.RefundId));
    }

    [Fact]
    public void A_product_has_an_id_and_may_have_any_attribute()
    {
        Read.Rejected(Read.Product(new { name = "Mug" }, "undefined"), "placeholder_id", "$.product_id");
        var product = Read.Product(new { product_id = "p", name = "Mug", attributes = new { pattern = "none" } });

        Assert.Equal("none", Read.Message<ProductChanged>(product).Attributes!["pattern"]);
    }
}
