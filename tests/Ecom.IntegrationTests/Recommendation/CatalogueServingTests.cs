using System.Net;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Recommendation.Products;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Serves a catalogue with drafts, unreleased articles, nested groups and unsent parents.</summary>
public sealed class CatalogueServingTests(CatalogueServingTests.Shop shop) : IClassFixture<CatalogueServingTests.Shop>
{
    [Fact]
    public async Task An_unknown_id_in_the_cart_stays_unknown()
    {
        const string Query = "placement=cart&cart=line-1";
        await shop.Host.Ops.GetStringAsync($"/v1/recommendations/explain?productId=belt&{Query}");
        await GetAsync(Query);

        Assert.Equal("cart=line-1", $"{(await GetAsync(Query))["ignored"]?[0]}");
        using var response = await shop.Page.GetAsync("/v1/recommendations?productId=line-1");
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    [Theory]
    [InlineData("draft", null)]
    [InlineData("coat", null)]
    [InlineData("coat-m", null)]
    [InlineData("tee-s", "Tee")]
    [InlineData("cap-s", "Artikel cap-s")]
    public async Task A_reason_names_neither_an_unpublished_product_nor_another_variant(string id, string? name)
    {
        var item = (await GetAsync($"placement=product&productId={id}&language=de-DE"))["items"]![0]!;

        Assert.Equal(("similar", name), ($"{item["source"]}", (string?)item["reason"]!["productName"]));
    }

    [Theory]
    [InlineData("attribute=stock_status:instock", "belt")]
    [InlineData("filter=group == \"shoe\" and group == \"shoe-red\"", "shoe")]
    [InlineData("filter=group != \"shoe\"", "belt cap tee")]
    [InlineData("filter=group == \"coat\"", "")]
    public async Task A_filter_finds_the_groups_that_are_on_sale(string query, string groups) => Assert.Equal(
        groups,
        string.Join(' ', (await GetAsync(query))["items"]!.AsArray().Select(one => $"{one!["group"]}").Order()));

    [Theory]
    [InlineData("de")]
    [InlineData("de-AT")]
    [InlineData("sv")]
    public async Task A_name_falls_back_to_another_region_of_its_language(string language) => Assert.Equal(
        "Artikel cap-s", $"{(await GetAsync($"filter=id == \"cap-s\"&language={language}"))["items"]![0]!["name"]}");

    [Fact]
    public async Task A_ranked_parent_has_the_price_of_an_available_variant()
    {
        var ranking = await PostAsync(shop.Page, "rank", """{"productIds": ["tee", "shoe", "coat-m"], "weight": 0}""");

        Assert.Equal(
            ["tee|Tee|2000|", "shoe|Product shoe|5000|", "coat-m|||"],
            ranking["items"]!.AsArray()
                .Select(one => $"{one!["productId"]}|{one["name"]}|{one["price"]?["amount"]}|{one["options"]}"));
    }

    [Fact]
    public async Task A_viewed_variant_is_named_in_reasons_and_stays_in_its_list_of_a_batch()
    {
        var browser = $"{Guid.NewGuid()}";
        var view = Act(InteractionKind.ProductViewed, browser, "cap-s", null, DateTimeOffset.UtcNow);
        await shop.Host.PublishAsync(new InteractionsRecorded { Interactions = [view] });
        await shop.Host.QueryAsync(
            $"anonymousId={browser}", home => home.Items.Exists(item => item.Reason.Code == "because_you_viewed"));

        var results = (await PostAsync(shop.Page, "batch", $$"""
            {"anonymousId": "{{browser}}", "placements": [{"placement": "home"}, {"placement": "recently-viewed"}]}
            """))["results"]!;

        Assert.Equal("cap-s", $"{Assert.Single(results[1]!["items"]!.AsArray())!["productId"]}");
        Assert.Equal("Product cap-s", $"{results[0]!["items"]![0]!["reason"]!["productName"]}");
    }

    [Fact]
    public async Task A_preview_can_filter_like_a_server()
    {
        var preview = await PostAsync(shop.Host.Ops, "preview?attribute=margin:high", "{}");

        Assert.Equal("belt", $"{Assert.Single(preview["items"]!.AsArray())!["productId"]}");
    }

    [Fact]
    public async Task A_draft_from_before_the_upgrade_arrives_when_it_is_activated()
    {
        using var migration = new StreamReader(typeof(CatalogueStore).Assembly
            .GetManifestResourceStream("Ecom.Recommendation.Migrations.057_stored_drafts.sql")!);
        var store = shop.Host.Service.Services.GetRequiredService<CatalogueStore>();
        var now = new DateTime(2025, 6, 1, 0, 0, 0, DateTimeKind.Utc);
        string[] ids = ["next", "sold"];
        await Task.WhenAll(ids.Select(id => store.SaveAsync(Product(id, stock: 0), default)));
        await using var connection = await shop.Host.ConnectAsync();
        await connection.ExecuteAsync($"""
            update products set active = false where product_id in ('next', 'sold');
            insert into product_days (product_id, day, orders) values ('sold', '2025-01-01', 1);
            {await migration.ReadToEndAsync()}
            """);

        await store.SaveAsync(Product("next", stock: 0) with { Version = 2, ChangedAt = now }, default);

        Assert.Equal(
            [now, DateTime.UnixEpoch],
            (await store.ReadAsync(ids, default)).OrderBy(one => one.ProductId).Select(one => one.AddedAt));
    }

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, string body)
    {
        using var response = await client.PostAsJsonAsync($"/v1/recommendations/{path}", JsonNode.Parse(body));
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private async Task<JsonNode> GetAsync(string query) =>
        (await shop.Page.GetFromJsonAsync<JsonNode>($"/v1/recommendations?{query}"))!;

    public sealed class Shop : IAsyncLifetime
    {
        internal RecommendationHost Host { get; private set; } = null!;

        internal HttpClient Page { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Host = await StartAsync();
            Page = Host.Service.CreateClient("collect");
            ProductChanged[] products =
            [
                Product("belt") with
                {
                    Attributes = new Dictionary<string, string> { ["stock_status"] = "instock", ["margin"] = "high" },
                },
                Product("draft") with { Active = false },
                Product("coat") with { AvailableFrom = DateTimeOffset.UtcNow.AddYears(1) },
                Variant("coat", "m", 90),
                Variant("tee", "m", 10) with { GroupName = "Tee", Stock = 0 },
                Variant("tee", "s", 20) with { GroupName = "Tee" },
                Variant("cap", "m", 5),
                Variant("cap", "s", 5),
                Product("shoe"),
                Product("shoe-red") with { Group = "shoe" },
                Variant("shoe-red", "42", 50),
            ];
            await Task.WhenAll(products.Select(Host.PublishAsync));
            await Host.SettleAsync();
            await Host.PromoteAsync(["belt", "draft"], ["belt", "coat"], ["belt", "tee"], ["belt", "cap"]);
        }

        public async Task DisposeAsync()
        {
            await Host.DisposeAsync();
        }

        private static ProductChanged Variant(string group, string size, long price)
        {
            var name = $"Artikel {group}-{size}";
            return Product($"{group}-{size}", price: price) with
            {
                Group = group,
                Options = new Dictionary<string, string> { ["size"] = size },
                Names = new Dictionary<string, string> { ["de-DE"] = name, ["sv-SE"] = name },
            };
        }
    }
}
