using System.Text.Json.Nodes;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>Follows models from the feature store's history through training to the services that use them.</summary>
[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed class ModelTests(SharedShop shop)
{
    [Fact]
    public async Task A_recommender_is_trained_promoted_served_and_rolled_back()
    {
        var first = await TrainAsync("popularity");
        var second = await TrainAsync("item-knn");

        // Each group of customers buys within twelve products, so popularity alone cannot separate the groups.
        var response = await RecommendAsync();
        var taste = response["items"]!.AsArray().Select(item => $"{item!["productId"]}")
            .Intersect(Enumerable.Range(0, 12).Select(number => $"p{number}")).Count();
        Assert.Equal((1, 2, 2), (first, second, (int?)response["model"]?["version"]));
        Assert.True(taste >= 3, $"Only {taste} of 4 are of the customer's taste: {response}");
        Assert.Equal("personal", (string?)response["items"]![0]!["source"]);

        await shop.Admin.PostAsync("training", "/v1/models/recommendation/rollback", new { reason = "A trial" });
        await shop.Services.SettleAsync();

        Assert.Equal(first, (int?)(await RecommendAsync())["model"]?["version"]);
    }

    [Fact]
    public async Task Segments_are_trained_and_reach_the_profiles()
    {
        var version = await TrainAsync("segments");

        var profile = await shop.WithKey("marketer").GetAsync("profiling", "/v1/customers/c0/profile");
        Assert.Equal((8, version), ((int)profile["orders"]!, (int?)profile["segmentVersion"]));
        Assert.NotEmpty((string)profile["segment"]!);
    }

    // Returns the version that is the champion afterwards.
    private async Task<int> TrainAsync(string trainer)
    {
        var started = await shop.WithKey("scientist").PostAsync("training", "/v1/runs", new { trainer });
        var run = await Eventually.ReadAsync(
            () => shop.Admin.GetAsync("training", $"/v1/runs/{started["runId"]}"), one => one["endedAt"] is not null);
        Assert.True((string?)run["state"] == "succeeded", $"{run}");
        await shop.Services.SettleAsync();
        return (int)(await shop.Admin.GetAsync("training", $"/v1/models/{run["model"]}/champion"))["version"]!;
    }

    private Task<JsonNode> RecommendAsync() =>
        shop.WithKey("storefront").GetAsync("recommendation", "/v1/recommendations?customerId=c0&count=4");
}
