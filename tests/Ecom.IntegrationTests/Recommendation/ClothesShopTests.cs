using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Recommendation.Cards;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class ClothesShopTests
{
    [Theory]
    [InlineData("Hemd, lang, blau, M", ", blue, M", "Hemd, lang")]
    [InlineData("T-Shirt - Blau / M", " - Blue / M", "T-Shirt")]
    [InlineData("Hemd (blau)", " (blue)", "Hemd")]
    [InlineData("Hemd XL", " XL", "Hemd")]
    [InlineData("Blaues Hemd", " blue", null)]
    [InlineData("Blaues Hemd, M", ", blue, M", null)]
    public void A_translation_loses_its_options_if_they_are_recognisable(string name, string options, string? group) =>
        Assert.Equal(group, GroupNames.RemoveOptions(name, options));

    [Fact]
    public async Task Lists_agree_with_their_language_their_reasons_and_their_titles()
    {
        await using var host = await StartAsync(null, ("Recommendation:TogetherInterval", "00:00:01"));
        var now = TimeProvider.System.GetUtcNow();
        await host.SendCatalogueAsync(
            Dress("black", "schwarz"), Dress("red", "rot"), Product("belt"), Product("hat"), Product("cup"));
        for (var at = 0; at < 3; at++)
        {
            await host.PublishAsync(Order($"a{at}", null, now, ("dress-black", 1), ("belt", 1)));
            await host.PublishAsync(Order($"b{at}", null, now, ("cup", 1), ("hat", 1)));
        }

        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions =
                [Act(InteractionKind.Searched, "ann", "", null, now) with { ProductId = null, Query = "red dresses" }],
        });
        await host.PromoteAsync(["dress", "belt"], ["dress", "belt"], ["dress", "belt", "hat"], ["cup", "hat"]);
        var search = await host.QueryAsync("anonymousId=ann", one => one.Items[0].Source == "session");
        await host.QueryAsync("placement=also-bought&productId=dress", one => one.Items[0].Source == "bought-together");
        var alone = await host.QueryAsync("placement=product&productId=dress-red&language=de");
        using var browser = host.Service.CreateClient("collect");
        var card = await browser.GetFromJsonAsync<JsonNode>("/v1/recommendations?attribute=colour:red&language=de");
        using var batch = await browser.PostAsJsonAsync("/v1/recommendations/batch", JsonNode.Parse("""
            {"productId": "dress", "count": 1, "placements": [{"placement": "product"}, {"placement": "also-bought"}]}
            """));
        var page = (await batch.Content.ReadFromJsonAsync<JsonNode>())!["results"]!.AsArray();

        Assert.Multiple(
            () => Assert.Equal("dress-red", search.Products[0]),
            () => Assert.Equal(("belt", "Passt zu Kleid"), (alone.Products[0], alone.Items[0].Reason.Text)),
            () => Assert.Equal("Kleid", $"{card!["items"]![0]!["groupName"]}"),
            () => Assert.Equal(["hat", "belt"], page.Select(list => $"{list!["items"]![0]!["productId"]}")));
    }

    private static ProductChanged Dress(string colour, string german) => Product($"dress-{colour}") with
    {
        Name = $"Dress, {colour}",
        Names = new Dictionary<string, string> { ["de"] = $"Kleid, {german}" },
        Group = "dress",
        GroupName = "Dress",
        Options = new Dictionary<string, string> { ["colour"] = colour },
    };
}
