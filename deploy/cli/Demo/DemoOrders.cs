using System.Text.Json.Nodes;
using Ecom.Cli.Simulator;

namespace Ecom.Cli.Demo;

/// <summary>Sends a partly cancelled order with a refund that two systems report, and one with a gift card.</summary>
internal static class DemoOrders
{
    private const string Id = "demo-1001";

    private static readonly string[] _customers = ["demo-buyer", "demo-giver", DemoStory.CustomerId];

    public static async Task AddAsync(SystemClient client, CancellationToken cancellation)
    {
        var products = await client.GetAsync<JsonArray>("ingestion", "/v1/products?limit=1", cancellation);
        var sku = $"{products[0]!["productId"]}";
        object[] Units(int quantity) => [new { sku, quantity, price = 20, cost = 10 }];
        object[] itemised =
        [
            new { sku, quantity = 3, price = 20, cost = 10, line_discount = 6, line_tax = 10 },
            new { sku = "gift-card", kind = "gift_card", price = 25 },
            new { kind = "shipping", price = 4.8, line_tax = 0.8 },
            new { kind = "tip", price = 2 },
        ];
        (string Event, object Properties)[] events =
        [
            ("Order Completed", new { order_id = Id, products = Units(3), payment_id = $"{Id}-pay" }),
            ("Order Cancelled", new { order_id = Id, products = Units(1), cancellation_id = "1" }),
            ("Order Refunded", new { order_id = Id, products = Units(1), reported_by = "shop" }),
            ("Order Refunded", new { payment_id = $"{Id}-pay", total = 20, reported_by = "stripe", cumulative = true }),
            ("Order Completed", new { order_id = "demo-1010", taxes_included = true, products = itemised }),
            ("Order Refunded", new { order_id = "demo-1010", products = Units(1), paid_back = 0 }),
        ];
        var batch = events.Select((one, index) => new
        {
            one.Event, MessageId = $"{Id}-{index}", UserId = _customers[index < 4 ? 0 : 1], one.Properties,
        });
        await client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
        var names = _customers.Select(userId => new
        {
            Type = "identify", MessageId = $"{userId}-name", userId, Traits = new { Name = Contacts.GetName(userId) },
        });
        await client.PostAsync("ingestion", "/v1/batch", new { batch = names }, cancellation);
    }
}
