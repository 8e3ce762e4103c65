using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Events and models may contain product ids that the catalogue does not have.</summary>
public sealed class CatalogueFilterTests
{
    private const string Home = "placement=home&anonymousId=ann";

    [Fact]
    public async Task Once_there_is_a_catalogue_items_and_reasons_name_only_its_products()
    {
        await using var host = await StartAsync(null, ("Recommendation:TogetherInterval", "00:00:01"));
        var at = ModelServer.PromotedAt;
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [Act(InteractionKind.ProductViewed, "ann", "gid-1", null, at)],
        });
        for (var i = 0; i < 5; i++)
        {
            await host.PublishAsync(Order($"c{i}", null, at, ("gid-1", 1), ("gid-2", 1), ("a", 1)));
            await host.PublishAsync(Order($"d{i}", null, at, ("b", 1), ("c", 1)));
        }

        await host.PromoteAsync(["gid-1", "gid-2", "a"], ["gid-1", "gid-2", "a"], ["b", "c"]);
        await host.QueryAsync(Home, response => response.Products.Contains("gid-2"));
        await host.QueryAsync(
            "placement=cart&cart=a", response => response.Items.Any(item => item.Source == "bought-together"));

        await host.SendCatalogueAsync(Product("a"), Product("b"), Product("c"), Product("d"));

        string[] queries =
        [
            Home, "placement=home", "placement=trending", "placement=email&customerId=c0",
            "placement=product&productId=a", "placement=product&productId=gid-1",
            "placement=cart&cart=a", "placement=cart&cart=gid-1",
        ];
        foreach (var query in queries)
        {
            var items = (await GetAsync($"?{query}&count=3"))["items"]!.AsArray();
            Assert.DoesNotContain("gid-", items.ToJsonString(), StringComparison.Ordinal);
            Assert.Equal(3, items.Count);
        }

        Assert.Equal("not_sold", (string?)(await GetAsync($"/explain?{Home}&productId=gid-2"))["notShownBecause"]);

        await host.SendCatalogueAsync(Product("gid-2"));
        Assert.Contains("gid-2", (await host.QueryAsync(Home)).Products);

        async Task<JsonNode> GetAsync(string rest) =>
            (await host.Read.GetFromJsonAsync<JsonNode>($"/v1/recommendations{rest}"))!;
    }
}
