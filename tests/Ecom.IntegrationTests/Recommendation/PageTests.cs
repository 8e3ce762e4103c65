using System.Net;
using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Tests recommendations that a page requests directly, with a public key.</summary>
public sealed class PageTests
{
    [Fact]
    public async Task A_shop_page_can_request_for_its_visitor_but_not_for_a_customer()
    {
        using var keys = Keys();
        await using var host = await RecommendationHost.StartAsync(null, ("Keys:Path", keys.Path));
        await host.SendCatalogueAsync(Product("a"), Product("b"));

        using var own = await RecommendAsync(
            host, "https://shop.example", $"customerId=ann&anonymousId={Guid.NewGuid()}");
        using var foreign = await RecommendAsync(host, "https://evil.example", "anonymousId=x");
        using var explained = await RecommendAsync(
            host, "https://shop.example", "productId=a&customerId=ann", "/v1/recommendations/explain");

        Assert.Equal("https://shop.example", own.Headers.GetValues("Access-Control-Allow-Origin").Single());
        var response = await own.Content.ReadFromJsonAsync<JsonElement>();
        Assert.Equal(["customerId"], response.GetProperty("ignored").Deserialize<string[]>()!);
        Assert.NotEqual(0, response.GetProperty("items").GetArrayLength());
        Assert.Equal(HttpStatusCode.Forbidden, foreign.StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, explained.StatusCode);
    }

    [Fact]
    public async Task Knowing_a_customer_id_does_not_reveal_what_that_customer_viewed()
    {
        using var keys = Keys();
        await using var host = await RecommendationHost.StartAsync(null, ("Keys:Path", keys.Path));
        await host.SendCatalogueAsync([.. "abcdef".Select(id => Product(id.ToString()))]);
        await host.PromoteAsync(["a", "b", "c"], ["a", "b", "d"], ["a", "b", "e"], ["c", "d"], ["d", "e"], ["e", "f"]);
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
            [
                Act(InteractionKind.ProductViewed, "own", "a", null, DateTimeOffset.UtcNow) with { CustomerId = "ann" },
            ],
        });
        const string Query = "customerId=ann&count=4";
        await host.QueryAsync(Query, response => response.Items.Exists(IsPersonal));

        using var response = await RecommendAsync(host, "https://shop.example", Query);

        Assert.DoesNotContain((await response.Content.ReadFromJsonAsync<Recommended>())!.Items, IsPersonal);
    }

    private static bool IsPersonal(ResponseItem item) => item.Source is "personal" or "session";

    private static KeyFile Keys() => new KeyFile()
        .With("browser", ["collect"], ["https://shop.example"])
        .With("test-read", ["read"])
        .With("test-ops", ["ops"]);

    private static async Task<HttpResponseMessage> RecommendAsync(
        RecommendationHost host, string origin, string query, string path = "/v1/recommendations")
    {
        using var client = host.Service.CreateClient();
        client.DefaultRequestHeaders.Add("Origin", origin);
        return await client.GetAsync($"{path}?{query}&writeKey=browser");
    }
}
