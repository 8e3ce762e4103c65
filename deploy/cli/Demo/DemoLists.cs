using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Adds new arrivals, a hidden product, and a regular who is due to buy a product again.</summary>
internal static class DemoLists
{
    private const string Regular = "demo-regular";
    private const int IntervalDays = 7;

    // Fewer orders do not make a product due that other customers rarely buy again.
    private const int Orders = 4;

    public static async Task AddAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        var list = await client.GetAsync<JsonNode>(
            "recommendation", "/v1/recommendations?placement=trending&count=5&preview=true", cancellation);
        if (list["items"].Rows() is not [var usual, ..] items
            || await client.GetAsync("ingestion", $"/v1/orders/{Regular}-1", cancellation) is not null)
        {
            return;
        }

        // The simulator's currency has two decimal places.
        var now = clock.GetUtcNow();
        object[] products = [new { sku = $"{usual["productId"]}", price = (decimal?)usual["price"]?["amount"] / 100 }];
        var batch = new List<object>();
        for (var order = 1; order <= Orders; order++)
        {
            Track("Order Completed", order * IntervalDays, new { order_id = $"{Regular}-{order}", products });
        }

        foreach (var (days, item) in items.Index().Skip(1))
        {
            var id = $"{item["productId"]}";
            Track("Product Viewed", days, new { product_id = id });
            var successor = new
            {
                Name = $"{item["groupName"] ?? item["name"]} II",
                Brand = (string?)item["brand"],
                Category = (string?)item["category"],
                Price = (decimal?)item["price"]?["amount"] / 100,
                Stock = 50,
                image_url = (string?)item["imageUrl"],
                available_from = now.AddDays(-days),
            };
            await client.PutAsync("ingestion", $"/v1/products/{Uri.EscapeDataString(id)}-2", successor, cancellation);
        }

        await client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
        var wrapping = new { Name = "Gift wrapping", Price = 3, Listed = false };
        await client.PutAsync("ingestion", "/v1/products/gift-wrapping", wrapping, cancellation);

        void Track(string name, int daysAgo, object properties) => batch.Add(new
        {
            Event = name,
            MessageId = $"{Regular}-{batch.Count}",
            UserId = Regular,
            Timestamp = now.AddDays(-daysAgo),
            Context = new { Backfill = true },
            properties,
        });
    }
}
