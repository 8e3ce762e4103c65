using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Contracts.Orders;

namespace Ecom.IntegrationTests.Orders;

/// <summary>Writes the events of one order. Its ids start with the order's, and every unit costs 10.00.</summary>
internal sealed record SampleOrder(string Id)
{
    private static readonly DateTimeOffset _placedAt = DateTimeOffset.UtcNow.AddHours(-5);

    public static DateTimeOffset At(int minute) => _placedAt.AddMinutes(minute);

    /// <summary>A message that replaces an order with an equal one.</summary>
    public static OrderChanged Replace(OrderPlaced order) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = order.OrderId,
        Version = 2,
        Previous = new() { Order = order },
        Current = new() { Order = order with { EventId = Guid.NewGuid() } },
        ReceivedAt = order.ReceivedAt,
        PartitionKey = order.PartitionKey,
    };

    /// <summary>A version of the order. Goods have one letter for each unit, as in "aab".</summary>
    public static OrderCancelled Cancel(OrderPlaced order) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = order.OrderId,
        CancelledAt = order.PlacedAt,
        ReceivedAt = order.ReceivedAt,
        PartitionKey = order.PartitionKey,
    };

    public string Version(int? minute, string goods, string user = "ann", object? more = null) => Track(
        "Order Completed",
        0,
        user,
        new { updated_at = minute is null ? null : $"{At(minute.Value):O}", products = Lines(goods, 10) },
        more);

    public string Update(int minute, string goods) =>
        Track("Order Updated", minute, "clerk", new { products = Lines(goods, 10) });

    public string Cancel(int minute, string goods = "", object? more = null) =>
        Track("Order Cancelled", minute, "clerk", new { products = Lines(goods, null) }, more);

    public string Refund(int minute, string goods = "", object? more = null, string user = "clerk") =>
        Track(
            "Order Refunded", minute, user, new { refund_id = $"{Id}-r{minute}", products = Lines(goods, null) }, more);

    /// <summary>The running total of a payment provider, which does not know the order.</summary>
    public string ProviderRefund(int minute, decimal total) => Refund(minute, user: "payer", more: new
    {
        order_id = (string?)null,
        refund_id = $"{Id}-ch-refund",
        payment_ids = new[] { $"{Id}-ch", $"{Id}-pi" },
        reported_by = "provider",
        cumulative = true,
        total,
    });

    /// <summary>The refunded total as an import without a reporter sends it.</summary>
    public string ImportedRefund(int total) =>
        """{"context":{"backfill":true},""" + Refund(0, "", new { refund_id = $"{Id}-refund", total }, "ann")[1..];

    private object[]? Lines(string goods, int? price) => goods == "" && price is null ? null :
        [.. goods.CountBy(unit => unit).Select(one => new { sku = $"{Id}-{one.Key}", quantity = one.Value, price })];

    private string Track(string name, int minute, string user, params object?[] parts)
    {
        var properties = new JsonObject { ["order_id"] = Id };
        foreach (var field in parts.OfType<object>().SelectMany(one => JsonSerializer.SerializeToNode(one)!.AsObject()))
        {
            properties[field.Key] = field.Value?.DeepClone();
        }

        return JsonSerializer.Serialize(new
        {
            @event = name,
            messageId = $"{Id} {name} {minute}",
            userId = $"{Id}-{user}",
            timestamp = At(minute),
            properties,
        });
    }
}
