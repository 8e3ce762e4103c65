using Ecom.Api.Ingestion;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Ingestion.IngestionFixture;

namespace Ecom.IntegrationTests.Ingestion;

public sealed class DataHealthTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task A_sender_is_silent_after_an_unusual_pause_and_an_import_never_is()
    {
        var clock = new SetClock(new DateTimeOffset(2026, 3, 2, 12, 0, 0, TimeSpan.Zero));
        var start = clock.Now;
        var (service, database) = await ingestion.StartAtAsync(clock);
        await using var running = service;
        await using var connections = database;
        await SendAsync(service, "/v1/page", """{"anonymousId":"b"}""", "collect");
        await SendAsync(service, "/v1/products/a", """{"name":"A","backfill":true}""", "admin", HttpMethod.Put);

        // A nightly feed that has had one outage.
        foreach (var day in new[] { 0, 1, 7, 8 })
        {
            clock.Now = start.AddDays(day);
            await SendAsync(service, "/v1/track", View($"night-{day}"));
        }

        clock.Now = start.AddDays(9.9);
        var senders = (await ReadAsync(service)).Senders;
        Assert.Equal(
            [("client-collect", true, true, 1L), ("client-admin", false, false, 1), ("client-ingest", false, false, 4)],
            senders.Select(sender => (sender.Client, sender.IsPublic, sender.IsSilent, sender.Accepted)));
        Assert.Contains("snippet", senders[0].Advice, StringComparison.Ordinal);

        clock.Now = start.AddDays(10.1);
        await SendAsync(service, "/v1/track", View("broken", productId: ""));
        var feed = (await ReadAsync(service)).Senders.Single(sender => sender.Client == "client-ingest");
        Assert.Equal((true, start.AddDays(8), 1), (feed.IsSilent, feed.LastEventAt, feed.Rejected));
        Assert.Contains("rejected", feed.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unknown_products_and_unmatched_customers_disappear_when_the_advice_is_followed()
    {
        static string Order(string id, string field, string buyer, string product) => $$"""
            {"event":"Order Completed","{{field}}":"{{buyer}}",
             "properties":{"order_id":"{{id}}","products":[{"product_id":"{{product}}","price":5}]} }
            """;
        await ingestion.SendAsync("/v1/products/tee-M", """{"name":"Tee","group":"tee"}""", method: HttpMethod.Put);
        await ingestion.SendAsync("/v1/batch", Batch(
            View("1", "dan", "tee"), View("2", "dan", "TEE-m"), View("3", "dan", "mug"),
            Order("a", "userId", "ann", "mug"), Order("b", "userId", "ann", "mug"),
            Order("c", "anonymousId", "b1", "tee"), Order("d", "userId", "cus_Bob1", "tee-M"),
            Order("e", "userId", "dan", "tee-M")));

        var (_, products, customers) = await ReadAsync(ingestion.Service);

        Assert.True(products is { OrderLines: 5, UnknownOrderLines: 3, Events: 3, UnknownEvents: 2 }, $"{products}");
        Assert.Equal(
            [("mug", 2, 1), ("tee", 1, 0), ("TEE-m", 0, 1)],
            products.Unknown.Select(product => (product.ProductId, product.OrderLines, product.Events)));
        Assert.Contains("sku", products.Unknown[1].Advice, StringComparison.Ordinal);
        Assert.Contains("tee-M", products.Unknown[2].Advice, StringComparison.Ordinal);
        Assert.Equal(
            [new("no_browser", 1, 2, "b"), new("no_account", 1, 1, "d"), new("no_customer", 1, 1, "c")],
            customers.Unmatched);

        await ingestion.SendAsync("/v1/products/mug", """{"name":"Mug"}""", method: HttpMethod.Put);
        await ingestion.SendAsync("/v1/identify", """{"userId":"ann","anonymousId":"b1"}""");
        await ingestion.SendAsync(
            "/v1/identify", """{"userId":"bob","anonymousId":"b2","traits":{"payment_customer_id":"cus_Bob1"}}""");

        var after = await Eventually.ReadAsync(() => ReadAsync(ingestion.Service), r => r.Customers.Unmatched is []);
        Assert.Equal((5, 2), (after.Customers.Orders, after.Products.UnknownCount));
    }

    private static async Task<DataHealthReport> ReadAsync(ServiceHost service)
    {
        using var client = service.CreateClient("ops");
        return (await client.GetFromJsonAsync<DataHealthReport>("/v1/data-health"))!;
    }
}
