using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Catalogue;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Settings;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>A page with a public key gets products that it can render, and only those in its filter.</summary>
public sealed class ProductCardTests : IAsyncLifetime
{
    private static readonly ProductChanged _shirt = Product("shirt-m", "Acme", "Tops / Shirts", 40) with
    {
        Group = "shirt",
        Names = new Dictionary<string, string> { ["DE"] = "Hemd \"<b>\"", ["pt_BR"] = "Camisa" },
        Options = new Dictionary<string, string> { ["size"] = "M", ["unit cost"] = "17" },
        Attributes = new Dictionary<string, string> { ["margin"] = "high" },
        TypedAttributes = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(
            """{"Vegan": true, "weight": 0.2, "tags": ["a", "b"], "margin": "high", "shelf": 3}"""),
        Url = "javascript:alert(1)",
    };

    private RecommendationHost _host = null!;
    private HttpClient _page = null!;

    public async Task InitializeAsync()
    {
        _host = await StartAsync();
        _page = _host.Service.CreateClient("collect");
        ProductChanged[] products =
        [
            Product("shirt") with { ImageUrl = "https://shop.example/shirt.jpg" },
            _shirt,
            Product("tie", "Acme", "Tops", 20) with { Names = new Dictionary<string, string> { ["de"] = "Krawatte" } },
            Product("hat", "Bolt", "Hats", 30),
            Product("cap", "Bolt", "Hats", 10),
        ];
        await Task.WhenAll(products.Select(_host.PublishAsync));
        await _host.SettleAsync();
    }

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task An_item_has_its_public_fields_in_the_requested_language()
    {
        const string Query = "placement=look&productId=tie&brand=Acme&language=";
        await PutAsync("look", """
            {"sources": ["similar"], "attributes": ["vegan", "weight", "tags", "absent"],
             "reasonTexts": {"sv": {"goes_with": "Passar \"{productName}\"", "popular_in_segment": "{segment}"}}}
            """);
        await _host.PromoteAsync(["tie", "shirt-m"], ["tie", "shirt-m"], ["hat", "cap"]);

        var item = (await GetAsync(Query + "de-CH"))["items"]![0]!.AsObject();
        item.Remove("score");
        var expected = JsonNode.Parse("""
            {"position": 1, "productId": "shirt-m", "name": "Hemd \"<b>\"", "group": "shirt", "options": {"size": "M"},
             "price": {"amount": 4000, "currency": "GBP"}, "imageUrl": "https://shop.example/shirt.jpg",
             "category": "Tops / Shirts", "brand": "Acme",
             "attributes": {"vegan": true, "weight": 0.2, "tags": ["a", "b"]}, "source": "similar", "reason":
             {"code": "goes_with", "text": "Passt zu Krawatte", "productId": "tie", "productName": "Krawatte"}}
            """)!;
        Assert.Equal(expected.ToJsonString(), item.ToJsonString());
        Assert.Equal("Camisa||Goes with Product tie|", await GetTextsAsync("pt-br"));
        Assert.Equal("Product shirt-m|Product shirt|Passar \"Product tie\"|", await GetTextsAsync("sv"));
        Assert.Equal("Product shirt-m|Product shirt|Goes with Product tie|language=xx", await GetTextsAsync("xx"));

        await _host.PublishAsync(Product("shirt") with { Version = 2, Url = "https://shop.example/shirt" });
        await _host.QueryAsync(Query, response => response.Items[0].Url == "https://shop.example/shirt");

        async Task<string> GetTextsAsync(string language)
        {
            var response = await GetAsync(Query + language);
            var first = response["items"]![0]!;
            return $"{first["name"]}|{first["groupName"]}|{first["reason"]!["text"]}|{response["ignored"]?[0]}";
        }
    }

    [Fact]
    public async Task Filters_hold_against_pins_and_exploration_and_mistakes_are_explained()
    {
        var expiresAt = TimeProvider.System.GetUtcNow().AddDays(1);
        var pin = new { Title = "Cap", Owner = "x", expiresAt, When = new { Products = (string[])["cap"] }, Pin = 1 };
        (await _host.Ops.PostAsJsonAsync("/v1/rules", pin)).EnsureSuccessStatusCode();
        (await _host.Ops.PostAsync("/v1/rules/1/activate", null)).EnsureSuccessStatusCode();
        await PutAsync("up", """{"sources": ["popular"], "exploration": 0.5, "filter": "price > page_price"}""");

        Assert.Equal("short: shirt-m tie", await ListAsync("category=Tops"));
        Assert.Equal("short: shirt-m", await ListAsync("filter=option(\"size\") == \"m\""));
        Assert.Equal("short: hat", await ListAsync("placement=up&productId=tie&brand=Bolt"));
        Assert.Equal("relaxed: hat shirt-m", await ListAsync("placement=up&productId=tie&brand=Bolt&strict=false"));
        Assert.Equal("short: cap hat tie", await ListAsync("productId=shirt&filter=price < page_price"));
        Assert.Equal("empty: ", await ListAsync("filter=price <&strict=false"));
        Assert.Equal(8, (int?)(await GetAsync("filter=price <"))["filterError"]!["column"]);
        Assert.Contains("productId", $"{(await GetAsync("placement=up"))["ignored"]}", StringComparison.Ordinal);
        Assert.Equal("empty: ", await ListAsync("filter=price <&strict=true"));
        await RejectedAsync(_page.GetAsync("/v1/recommendations?priceMax=19.99"), "1999 for 19.99");
        await RejectedAsync(
            PutAsync("bad", """
                {"sources": ["popular"], "filter": "price <", "attributes": ["Cost"], "language": "?",
                 "reasonTexts": {"en": {"popular": "{productName}"}}}
                """),
            "column 8", "confidential", "language tag", "no value for");

        Assert.Equal("empty: ", await ListAsync("attribute=margin:high"));
        await RejectedAsync(_page.GetAsync("/v1/recommendations?attribute=margin:high&isTrusted=true"), "isTrusted");
        Assert.Null((await GetAsync("attribute=margin:low"))["ignored"]);
        Assert.Equal(["shirt-m"], (await _host.QueryAsync("attribute=margin:high")).Products);
    }

    [Fact]
    public async Task An_upgraded_shop_has_the_new_defaults_and_gets_the_details_of_its_products()
    {
        await using var connection = await _host.ConnectAsync();
        await connection.ExecuteAsync($"""
            alter table products drop group_name, drop details, add listing_version bigint not null default 1;
            update placements set settings = settings - 'strict';
            {await ReadMigrationAsync("045_product_cards.sql")}
            alter table installation add lacks_descriptions boolean not null default false;
            """);
        await connection.ExecuteAsync(await ReadMigrationAsync("_same_defaults.sql"));
        await PutAsync("chosen", """{"sources": ["popular"], "strict": false}""");
        await PutAsync("own", """{"sources": ["popular"]}""");

        Assert.Equal("short: shirt-m tie", await ListAsync("category=Tops"));
        Assert.Equal("short: shirt-m tie", await ListAsync("placement=own&category=Tops"));
        Assert.Equal("relaxed: cap hat shirt-m tie", await ListAsync("placement=chosen&category=Tops"));
        Assert.Equal("short: cap hat", await ListAsync("filter=brand != \"Acme\""));
        await connection.ExecuteAsync(await ReadMigrationAsync("073_pending_fills.sql"));
        await Resolve<CatalogueStore>().FillAsync([_shirt with { GroupName = "Filled" }], default);
        await _host.SettleAsync();
        Assert.Equal("Filled", (string?)(await GetAsync("filter=price == 4000"))["items"]![0]!["groupName"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_upgraded_shop_rolls_out_gradually_unless_someone_has_chosen_otherwise(bool isChosen)
    {
        await using var connection = await _host.ConnectAsync();
        await connection.ExecuteAsync(
            "create table installation (strict_by_default boolean); update rollout_settings set enabled = false");
        if (isChosen)
        {
            using var saved = await _host.Ops.PutAsJsonAsync("/v1/rollouts/settings", new { enabled = false });
            saved.EnsureSuccessStatusCode();
        }

        await connection.ExecuteAsync(await ReadMigrationAsync("_same_defaults.sql"));

        Assert.Equal(!isChosen, await connection.ExecuteScalarAsync<bool>("select enabled from rollout_settings"));
    }

    internal static async Task<string> ReadMigrationAsync(string ending)
    {
        var assembly = typeof(CatalogueStore).Assembly;
        using var file = new StreamReader(assembly.GetManifestResourceStream(
            assembly.GetManifestResourceNames().Single(name => name.EndsWith(ending, StringComparison.Ordinal)))!);
        return await file.ReadToEndAsync();
    }

    private static async Task RejectedAsync(Task<HttpResponseMessage> request, params string[] messages)
    {
        using var response = await request;
        var body = await response.Content.ReadAsStringAsync();
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.All(messages, message => Assert.Contains(message, body, StringComparison.Ordinal));
    }

    private T Resolve<T>()
        where T : notnull => _host.Service.Services.GetRequiredService<T>();

    private async Task<HttpResponseMessage> PutAsync(string name, string settings)
    {
        var response = await _host.Ops.PutAsJsonAsync($"/v1/placements/{name}", JsonNode.Parse(settings));
        await Resolve<CurrentSettings>().ReadLatestAsync(default);
        return response;
    }

    private async Task<JsonNode> GetAsync(string query) =>
        (await _page.GetFromJsonAsync<JsonNode>($"/v1/recommendations?{query}"))!;

    private async Task<string> ListAsync(string query)
    {
        var response = await GetAsync(query);
        var ids = response["items"]!.AsArray().Select(item => $"{item!["productId"]}").Order(StringComparer.Ordinal);
        return $"{response["filtered"]}: {string.Join(' ', ids)}";
    }
}
