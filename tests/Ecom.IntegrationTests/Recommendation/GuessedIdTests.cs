using System.Net;
using System.Text.Json.Nodes;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Keys that may not read customers ask for somebody's lists.</summary>
public sealed class GuessedIdTests(WholePageTests.TeaShop shop) : IClassFixture<WholePageTests.TeaShop>
{
    [Theory]
    [InlineData("1002", false)]
    [InlineData("order-0c9d1e52-7b3a-4f68-9a41-5e2d8c6b7f10", false)]
    [InlineData("5f0c3e8a9b7d4c21a6e4f1d2b3c49876", true)]
    public async Task A_public_key_gets_the_history_only_of_a_random_id(string anonymousId, bool isPersonal)
    {
        await shop.Host.PublishAsync(Order(null, anonymousId, DateTimeOffset.UtcNow, ("tea0", 1)));
        await shop.Host.SettleAsync();

        Assert.All(await AskAsync("read", anonymousId), list => Assert.True((bool)list["personalised"]!));
        Assert.All(await AskAsync("collect", anonymousId), list => Assert.Equal(
            (isPersonal, isPersonal ? "" : "anonymousId=guessable"),
            ((bool)list["personalised"]!, $"{list["ignored"]?[0]}")));
    }

    [Fact]
    public async Task An_order_number_gives_no_history_even_if_it_looks_random()
    {
        var number = $"{Guid.NewGuid()}";
        await shop.Host.PublishAsync(Order(null, number, DateTimeOffset.UtcNow, ("tea0", 1)) with { OrderId = number });
        await shop.Host.SettleAsync();

        Assert.All(await AskAsync("collect", number), list => Assert.False((bool)list["personalised"]!));
    }

    [Fact]
    public async Task A_merchandiser_previews_sample_customers_without_learning_or_choosing_who_they_are()
    {
        using var merchandiser = shop.Host.Service.CreateClient("merchandising");

        var samples = await merchandiser.GetFromJsonAsync<string[]>("/v1/recommendations/sample-customers");

        Assert.Equal(["sample-1"], samples!);
        foreach (var (name, id, status) in new[]
        {
            ("customerId", "sample-1", HttpStatusCode.OK),
            ("customerId", "ann", HttpStatusCode.Forbidden),
            ("anonymousId", "1002", HttpStatusCode.Forbidden),
        })
        {
            using var preview = await merchandiser.PostAsJsonAsync($"/v1/recommendations/preview?{name}={id}", new { });
            using var why = await merchandiser.GetAsync($"/v1/recommendations/explain?productId=tea1&{name}={id}");
            using var ranked = await merchandiser.PostAsJsonAsync(
                "/v1/recommendations/rank", new JsonObject { [name] = id, ["productIds"] = new JsonArray("tea1") });
            Assert.Equal([status, status, status], [preview.StatusCode, why.StatusCode, ranked.StatusCode]);
            var shown = await preview.Content.ReadFromJsonAsync<JsonNode>();
            Assert.Equal(status == HttpStatusCode.OK, (bool?)shown!["personalised"] is true);
        }
    }

    private async Task<JsonNode[]> AskAsync(string scope, string anonymousId)
    {
        const string Route = "/v1/recommendations";
        string[] productIds = ["tool1", "tea1"];
        using var client = shop.Host.Service.CreateClient(scope);
        using var batch = await client.PostAsJsonAsync(
            $"{Route}/batch", new { anonymousId, placements = new[] { new { } } });
        using var ranked = await client.PostAsJsonAsync($"{Route}/rank", new { anonymousId, productIds });
        return
        [
            (await client.GetFromJsonAsync<JsonNode>($"{Route}?anonymousId={anonymousId}"))!,
            (await batch.Content.ReadFromJsonAsync<JsonNode>())!["results"]![0]!,
            (await ranked.Content.ReadFromJsonAsync<JsonNode>())!,
        ];
    }
}
