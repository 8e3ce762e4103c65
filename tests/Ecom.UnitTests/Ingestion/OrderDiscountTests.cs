using Ecom.Contracts.Orders;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;

namespace Ecom.UnitTests.Ingestion;

public sealed class OrderDiscountTests
{
    [Theory]
    [InlineData(null, null, null)]
    [InlineData("ten", null, null)]
    [InlineData("-5", null, 500L)]
    [InlineData("5", 45, 500L)]
    [InlineData("5", 50, 0L)]
    [InlineData("8", 47, 300L)]
    public void An_order_has_its_stated_discount_except_for_free_shipping(string? sent, int? subtotal, long? kept) =>
        Assert.Equal(kept, Read.Message<OrderPlaced>(Track(sent, subtotal)).Discount?.Amount);

    [Theory]
    [InlineData(null, "5", 1)]
    [InlineData("5", null, 0)]
    [InlineData("5", "5", 0)]
    [InlineData("5", "0", 1)]
    public void An_order_that_is_sent_again_changes_only_with_a_new_discount(string? first, string? next, int count)
    {
        var history = new OrderHistory { OrderId = "o" };
        Publish(history, Track(first));

        Assert.Equal(count, Publish(history, Track(next)));
    }

    [Fact]
    public void An_edit_replaces_the_discount_and_a_partial_cancellation_reduces_it()
    {
        var history = new OrderHistory { OrderId = "o" };
        Publish(history, Track("5"));
        var edit = Track("8", name: "Order Updated").Order.Edit!;
        var cancelled = Read.Message<OrderCancelled>(Read.Track("Order Cancelled", new { order_id = "o" }));

        history.Add(edit);
        history.Add(new PartialCancellation(edit.At, [edit.Lines[0] with { Quantity = 1 }], cancelled));

        Assert.Equal(400, history.Reconcile().Order!.Discount!.Amount);
    }

    private static int Publish(OrderHistory history, ReadEvent read)
    {
        var messages = new OrderMessages(read);
        history.Add(Read.Message<OrderPlaced>(read), new() { UpdatedAt = DateTimeOffset.UnixEpoch });
        messages.Publish(history);
        return messages.Events.Count;
    }

    private static ReadEvent Track(string? discount, int? subtotal = null, string name = "Order Completed")
    {
        object[] products = [new { product_id = "tea", price = 25, quantity = 2 }];
        return Read.Track(name, new { order_id = "o", total = 50, shipping = 5, discount, subtotal, products });
    }
}
