using System.Net;
using System.Text.Json;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Mistakes in a request are reported, not silently ignored.</summary>
public sealed class IgnoredPartTests
{
    [Fact]
    public async Task Values_without_effect_are_reported()
    {
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync(
            Product("a", brand: "Acme", category: "Home / Lights", price: 5),
            Product("b", brand: "Bolt"),
            Product("c"));

        Assert.Empty(await IgnoredAsync(host, "customerId=x&CATEGORY=home&brand=acme&priceMax=500&cart=b&exclude=c"));
        Assert.Equal(["brand=x\"y"], await IgnoredAsync(host, "brand=x%22y"));
        Assert.Equal(
            ["category=Kitchn", "attribute=size:9", "priceMin=501", "cart=d", "exclude=e"],
            await IgnoredAsync(
                host, "category=Home&category=Kitchn&attribute=size:9&priceMin=501&cart=d&exclude=e&exclude=a"));
        Assert.Equal(["brand=Acne"], await IgnoredAsync(host, "brand=Acne&strict=true"));
        Assert.Equal(["brand=Acne"], await IgnoredAsync(host, "productId=a&brand=Acne", "/v1/recommendations/explain"));
    }

    [Fact]
    public async Task An_unknown_parameter_is_rejected_with_the_valid_names()
    {
        (string Path, string Known)[] cases =
        [
            ("/v1/recommendations?brand=Acme&", "anonymousId, productId, cart"),
            ("/v1/recommendations/explain?productId=a&", "placement, customerId"),
        ];
        await using var host = await RecommendationHost.StartAsync();
        await host.SendCatalogueAsync(Product("a", brand: "Acme"));
        var longName = new string('x', 150);

        foreach (var (path, known) in cases)
        {
            using var rejected = await host.Read.GetAsync($"{path}colour=red&{longName}1=a&{longName}2=b");

            Assert.Equal((path, HttpStatusCode.BadRequest), (path, rejected.StatusCode));
            var problem = await rejected.Content.ReadFromJsonAsync<JsonElement>();
            Assert.StartsWith("Unknown query parameter: colour, x", problem.GetProperty("title").GetString());
            var error = problem.GetProperty("errors").GetProperty("colour")[0].GetString();
            Assert.Contains(known, error, StringComparison.Ordinal);
        }
    }

    private static async Task<string[]> IgnoredAsync(
        RecommendationHost host, string query, string path = "/v1/recommendations")
    {
        var response = await host.Read.GetFromJsonAsync<JsonElement>($"{path}?{query}");
        return response.TryGetProperty("ignored", out var ignored) ? ignored.Deserialize<string[]>()! : [];
    }
}
