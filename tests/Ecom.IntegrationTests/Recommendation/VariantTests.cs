using System.Text.Json.Nodes;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Profiles;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

public sealed class VariantTests
{
    [Fact]
    public async Task Variants_are_found_by_their_parent_options_and_categories()
    {
        await using var host = await StartAsync();
        await host.SendCatalogueAsync(
            Product("belt"),
            Product("cup"),
            Product("tea"),
            Product("tee-S", category: "Shirts") with { Group = "tee" },
            Product("tee-M", category: "Shirts") with
            {
                Group = "tee",
                Categories = ["Shirts", "Sale / Summer"],
                Options = new Dictionary<string, string> { ["size"] = "M" },
                Attributes = new Dictionary<string, string> { ["vegan"] = "true" },
                Url = "https://shop.example/tee",
                ImageUrl = "https://shop.example/tee.jpg",
            });
        await host.PromoteAsync(["tee-M", "belt"], ["tee-M", "belt"], ["cup", "tea"]);

        foreach (var filter in new[] { "category=sale", "attribute=size:m&attribute=vegan:true" })
        {
            var item = Assert.Single((await host.QueryAsync($"placement=home&strict=true&{filter}")).Items);
            Assert.Equal(("https://shop.example/tee", "https://shop.example/tee.jpg"), (item.Url, item.ImageUrl));
        }

        var page = await host.QueryAsync("placement=product&productId=tee");
        Assert.Equal(("belt", "similar", 3), (page.Items[0].ProductId, page.Items[0].Source, page.Items.Count));
        Assert.Equal(["belt", "cup", "tea"], (await host.QueryAsync("placement=home&exclude=tee")).Products.Order());

        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [Act(InteractionKind.ProductViewed, "ann", "tee", null, DateTimeOffset.UtcNow)],
        });
        await host.QueryAsync("placement=home&anonymousId=ann", home =>
            home.Items.Exists(item => item is { ProductId: "belt", Reason.Code: "because_you_viewed" }));

        var at = DateTimeOffset.UtcNow;
        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [Act(InteractionKind.ProductAdded, "bob", "tee", null, at.AddMinutes(-1))],
        });
        await host.QueryAsync("placement=cart&anonymousId=bob", list => list.Items[0].Source == "similar");
        await host.PublishAsync(Order(null, "bob", at, ("tee-M", 1)));
        await host.ConsumedAsync();
        Assert.NotEqual("similar", (await host.QueryAsync("placement=cart&anonymousId=bob")).Items[0].Source);

        using var draft = await host.Ops.PostAsJsonAsync("/v1/rules", new
        {
            title = "Pin the tee",
            owner = "mia",
            expiresAt = DateTimeOffset.UtcNow.AddDays(1),
            pin = 1,
            when = new { products = new[] { "tee" } },
        });
        var rule = await draft.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>();
        using var active = await host.Ops.PostAsync($"/v1/rules/{rule!["number"]}/activate", null);
        await host.QueryAsync("placement=product&productId=cup&count=1", list => list.Products is ["tee-S" or "tee-M"]);

        await host.PublishAsync(Tee("S") with { Version = 2, Stock = 0 });
        await host.SettleAsync();
        Assert.Equal("tee-S  not_sold tee-M", await ExplainAsync(host, "tee-S"));
        Assert.Equal("tee-M 1  ", await ExplainAsync(host, "tee"));

        await host.PublishAsync(Tee("M") with { Version = 2, Stock = 0 });
        page = await host.QueryAsync("placement=product&productId=tee", list => list.Unavailable is ["tee"]);
        Assert.Equal("belt", page.Products[0]);
        Assert.Equal(["belt", "cup", "tea"], (await host.QueryAsync("placement=home")).Products.Order());
        Assert.Equal("tee-M  not_sold ", await ExplainAsync(host, "tee"));
    }

    [Fact]
    public async Task Earlier_signals_add_up_once_products_are_grouped()
    {
        await using var host = await StartAsync(null, ("Recommendation:TogetherInterval", "00:00:01"));
        var now = new DateTimeOffset(2025, 6, 1, 12, 0, 0, TimeSpan.Zero);
        ProductChanged[] tees = [Tee("S"), Tee("M"), Tee("L")];
        await host.SendCatalogueAsync(
            [Product("belt"), Product("cup"), Product("tea"), .. tees.Select(tee => tee with { Group = null })]);
        foreach (var (at, tee) in tees.Index())
        {
            await host.PublishAsync(Order($"c{at}", null, now, (tee.ProductId, 1), ("belt", 1)));
            await host.PublishAsync(Order(null, "v", now.AddDays(-10), ("cup", 1), (at < 2 ? "tea" : "pot", 1)));
            await host.PublishAsync(new CustomerProfileChanged
            {
                CustomerId = $"c{at}", Segment = "New", Orders = 1, Spent = 2, ChangedAt = now,
            });
        }

        await host.PublishAsync(new InteractionsRecorded
        {
            Interactions = [Act(InteractionKind.ProductViewed, "v", "tee", null, now)],
        });
        await host.ConsumedAsync();
        await JobCycle.RunAsync<CoPurchaseJob>(host.Service);
        await Task.WhenAll(tees.Select(tee => host.PublishAsync(tee with { Version = 2 })));

        await host.QueryAsync("placement=also-bought&productId=tee-S", list =>
            list.Items[0] is { ProductId: "belt", Reason.Text: "Bought together in 3 of 3 baskets with Tee" });
        var twice = await host.QueryAsync("placement=also-bought&productId=tea");
        Assert.DoesNotContain(twice.Items, item => item.Source == "bought-together");
        Assert.Equal("tee-S  other_variant tee-L", await ExplainAsync(host, "tee-S"));

        var popularity = host.Service.Services.GetRequiredService<PopularityStore>();
        var segments = await host.Service.Services.GetRequiredService<SegmentStore>().ReadPopularAsync(28, 9, default);
        Assert.Equal([new("tee", 61), new("belt", 60)], await popularity.ReadPopularAsync(28, 2, default));
        var demand = await popularity.ReadDemandAsync(28, default);
        Assert.Equal(["tee", "belt"], demand.GetTrending(9).Select(one => one.ProductId));
        Assert.Equal([new("belt", 60), new("tee", 60)], Assert.Single(segments).Items);
        Assert.Contains(new("tee-M", 1), await popularity.ReadSalesAsync(28, default));
    }

    private static ProductChanged Tee(string size) => Product($"tee-{size}") with { Group = "tee", GroupName = "Tee" };

    private static async Task<string> ExplainAsync(RecommendationHost host, string id)
    {
        var why = await host.Ops.GetFromJsonAsync<JsonNode>(
            $"/v1/recommendations/explain?placement=home&productId={id}");
        Assert.Equal("tee", $"{why!["group"]}");
        return $"{why["productId"]} {why["position"]} {why["notShownBecause"]} {why["shownVariant"]}";
    }
}
