using Ecom.Contracts.Behaviour;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>
/// Tests recommendations for a product or cart about which the request or the model has little information.
/// </summary>
public sealed class SeedTests
{
    private static readonly string[][] _baskets = [["a", "b"], ["a", "b"], ["a", "b", "c"], ["c", "d"], ["d", "e"]];

    [Fact]
    public async Task A_cart_filled_by_events_seeds_the_response()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync([.. "abcde".Select(id => Product(id.ToString()))]);
        await host.PromoteAsync(_baskets);
        Assert.Null((await host.QueryAsync("placement=cart&anonymousId=v")).Items[0].Reason.ProductId);

        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [Act(InteractionKind.ProductAdded, "v", "a", null, DateTimeOffset.UtcNow)],
        });

        var response = await host.QueryAsync(
            "placement=cart&anonymousId=v", found => found.Items[0].Reason is { Code: "goes_with", ProductId: "a" });
        Assert.Equal("b", response.Products[0]);
        Assert.DoesNotContain("a", response.Products);
        var named = await host.QueryAsync("placement=cart&anonymousId=v&cart=d");
        Assert.All(
            named.Items.Where(item => item.Source != "session"),
            item => Assert.NotEqual("a", item.Reason.ProductId));
        var why = await host.Ops.GetStringAsync(
            "/v1/recommendations/explain?placement=cart&anonymousId=v&productId=a");
        Assert.Contains("\"exclusion\":\"in_cart\"", why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_product_unknown_to_the_model_gets_similar_products()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync(
            [
                .. "abcde".Select(id => Product(id.ToString(), "Bolt", "Radios", price: 20)),
                Product("post", "Acme", "Pets", price: 20),
                Product("ball", "Bolt", "Pets", price: 5),
                Product("lamp", "Nordic", "Lights", price: 90),
            ]);
        await host.PromoteAsync(_baskets);
        await host.PublishAsync(Product("tree", "Nordic", "Pets", price: 20));

        var response = await host.QueryAsync(
            "placement=product&productId=a", found => found.Items[0].Reason is { Code: "goes_with", ProductId: "a" });
        Assert.Equal("b", response.Products[0]);
        response = await host.QueryAsync(
            "placement=product&productId=tree&count=4", found => found.Items[0].Reason.Code == "goes_with");

        Assert.Equal(["post", "ball", "lamp"], response.Products[..3]);
        Assert.Equal(["tree", "tree", null, null], response.Items.Select(item => item.Reason.ProductId));
        var why = await host.Ops.GetStringAsync(
            "/v1/recommendations/explain?placement=product&cart=tree&productId=ball");
        Assert.Contains("\"text\":\"Similar to Product tree\"", why, StringComparison.Ordinal);
    }
}
