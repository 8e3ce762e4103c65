using System.Text.Json.Nodes;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>The tests of the everyday run. They run in turn, and each changes only ids of its own.</summary>
[CollectionDefinition(nameof(SharedShop))]
public sealed class SharedShopTests : ICollectionFixture<SharedShop>;

/// <summary>All services, with twelve weeks of orders by the customers of <see cref="PlantedTastes"/>.</summary>
public sealed class SharedShop() : TestShop(NewId("shared"), keptFolder: null)
{
    public ShopApi Admin => WithKey("admin");

    internal HostedSystem Services => field ??= new HostedSystem(Instance);

    public static object Track(string name, string userId, object properties, double daysAgo = 0) => new
    {
        type = "track",
        @event = name,
        userId,
        timestamp = DateTimeOffset.UtcNow.AddDays(-daysAgo),
        properties,
    };

    /// <summary>Creates an order of one product at £10 a unit.</summary>
    public static object Order(string orderId, string userId, string productId, int quantity, double daysAgo = 0) =>
        Track(
            "Order Completed",
            userId,
            new { order_id = orderId, products = new[] { new { product_id = productId, price = 10, quantity } } },
            daysAgo);

    /// <summary>Adds products whose names are their ids.</summary>
    public async Task AddProductsAsync(int stock, params IEnumerable<string> ids)
    {
        var products = ids.Select(id => new { product_id = id, name = id, price = 10, cost = 4, stock });
        await WithKey("storefront").PutAsync("ingestion", "/v1/products/bulk", new { products });
        await Services.SettleAsync();
    }

    /// <summary>Sends events as a shop's server does, and waits until the system is quiet.</summary>
    public async Task SendAsync(params IEnumerable<object> events)
    {
        foreach (var batch in events.Chunk(100))
        {
            var response = await WithKey("storefront").PostAsync("ingestion", "/v1/batch", new { batch });
            Assert.True((int)response["rejected"]! == 0, $"{response}");
        }

        await Services.SettleAsync();
    }

    protected override async Task StartAsync()
    {
        await Services.StartAsync(
        [
            .. Settings,
            new("Training__Threads", "1"),
            new("Training__TrainFirstModel", "false"),

            // The tests' own products and customers look like broken tracking.
            new("Training__EnforceDataChecks", "false"),

            // The messages of a broken consumer are parked within seconds, so that the tests fail soon.
            new("Messaging__LaterRetryDelays__0", "00:00:01"),
        ]);

        JsonNode[] purchases = [.. PlantedTastes.Lines(customers: 80).Select(line => JsonNode.Parse(line)!)];
        var today = PlantedTastes.Start.AddDays(81);
        await AddProductsAsync(stock: 1_000, purchases.Select(one => $"{one["productId"]}").Distinct());
        await SendAsync(purchases.Select((one, number) => Order(
            $"o{number}",
            $"{one["customerId"]}",
            $"{one["productId"]}",
            quantity: 1,
            (today - (DateTimeOffset)one["at"]!).TotalDays)));
    }

    protected override Task RemoveAsync() => Services.DisposeAsync().AsTask();
}
