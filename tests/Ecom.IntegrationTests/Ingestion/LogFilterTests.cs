using System.Net;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

public sealed class LogFilterTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Theory]
    [InlineData("", "m1 m2 m3 CustomerIdentified OrderPlaced")]
    [InlineData("kinds=ProductViewed", "m1 m2")]
    [InlineData("kinds=ProductViewed,OrderPlaced&anonymousInteractions=false", "m2 OrderPlaced")]
    [InlineData("kinds=CustomerIdentified", "CustomerIdentified")]
    [InlineData("kinds=Searched", "")]
    public async Task A_filter_leaves_events_out_and_keeps_ids_and_cursor(string query, string expected)
    {
        await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Event("m1", "Product Viewed", customer: null, "a1"),
            Event("m2", "Product Viewed", "c1", browser: null),
            Event("m3", "Product Added", "c1", "a2"),
            Event("m4", "Order Completed", customer: null, "a3")));
        var all = await Eventually.ReadAsync(
            () => ingestion.GetAsync("/v1/log", "read"), log => log.GetProperty("caughtUp").GetBoolean());

        var some = await ingestion.GetAsync($"/v1/log?{query}", "read");

        Assert.Equal(expected, string.Join(' ', GetEvents(some).Select(one => one.Name)));
        Assert.Subset(GetEvents(all).ToHashSet(), GetEvents(some).ToHashSet());
        Assert.Equal(4, some.GetProperty("events").GetInt32());
        Assert.Equal(all.GetProperty("next").GetString(), some.GetProperty("next").GetString());
    }

    [Fact]
    public async Task An_unknown_kind_is_rejected_with_the_known_ones()
    {
        using var client = ingestion.Service.CreateClient(Scopes.Read);

        using var response = await client.GetAsync("/v1/log?kinds=OrderPlaced,Viewed");

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("ProductViewed", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    // Names an interaction by its product, and anything else by its type.
    private static IEnumerable<(Guid Message, string? Name)> GetEvents(JsonElement log) =>
        log.GetProperty("messages").EnumerateArray().SelectMany(
            message => message.GetProperty("body").TryGetProperty("interactions", out var many)
                ? many.EnumerateArray().Select(one => one.GetProperty("productId").GetString())
                : [message.GetProperty("type").GetString()!.Split('.')[^1]],
            (message, name) => (message.GetProperty("messageId").GetGuid(), name));

    private static string Event(string id, string name, string? customer, string? browser) =>
        JsonSerializer.Serialize(new
        {
            type = "track",
            @event = name,
            messageId = id,
            userId = customer,
            anonymousId = browser,
            properties = name == "Order Completed"
                ? new { order_id = id, currency = "GBP", products = new[] { new { product_id = id, price = 2.5 } } }
                : (object)new { product_id = id },
        });
}
