using System.Net;
using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class RatingTests
{
    [Fact]
    public async Task A_promoted_model_predicts_ratings_for_visitors_who_have_rated_something()
    {
        await using var host = await RecommendationHost.StartAsync();
        var none = await host.Read.GetAsync("/v1/ratings?customerId=ann&productId=a");
        Assert.Equal(HttpStatusCode.NotFound, none.StatusCode);
        Assert.Contains("trainer", await none.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.BadRequest, (await host.Read.GetAsync("/v1/ratings?productId=a")).StatusCode);

        await host.SendCatalogueAsync(Product("a-S") with { Group = "a" }, Product("b-M") with { Group = "b" });

        // Half of the shop likes a and b and dislikes c and d, the other half the other way round.
        await host.PromoteRatingsAsync(Enumerable.Range(0, 100).SelectMany(user => "abcd".Select((item, at) =>
            (User: user, Item: item.ToString(), Rating: (at < 2) == (user % 2 == 0) ? 5f : 1f))));
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
            [
                Act(InteractionKind.ProductReviewed, "v", "a-S", null, DateTimeOffset.UtcNow) with { Rating = 5 },
                Act(InteractionKind.ProductReviewed, "v", "c", null, DateTimeOffset.UtcNow) with { Rating = 1 },
            ],
        });

        await host.SettleAsync();
        var liked = await QueryAsync(host, "b-M");
        Assert.Equal(2, Number(liked, "ownRatings"));
        var disliked = await QueryAsync(host, "d");
        Assert.True(Number(liked, "rating") > 1 + Number(disliked, "rating"), $"{liked} {disliked}");
        Assert.InRange(Number(liked, "rating"), 3, 5);
        Assert.True(liked.GetProperty("isProductRated").GetBoolean());
        Assert.False((await QueryAsync(host, "new")).GetProperty("isProductRated").GetBoolean());
    }

    private static double Number(JsonElement response, string name) => response.GetProperty(name).GetDouble();

    private static Task<JsonElement> QueryAsync(RecommendationHost host, string product) =>
        host.Read.GetFromJsonAsync<JsonElement>($"/v1/ratings?anonymousId=v&productId={product}");
}
