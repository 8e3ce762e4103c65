using System.Net;
using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The storefront that the demo opens.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Recommendations)]
public sealed class SampleShopTests(DemoShop shop) : IDisposable
{
    private readonly HttpClient _http =
        new(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = shop.Console };

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task A_newcomer_browses_pays_and_follows_the_order_to_its_story_and_trace()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/account");
        var page = tab.Page;

        // Other tests add products with pictures on example hosts, which the shop's security policy blocks.
        tab.ExpectedFault = ".example/";
        await tab.GoToAsync((await tab.Link("Sample shop", page.Locator(".side")).GetAttributeAsync("href"))!);
        await Expect(tab.Card("Recently viewed")).ToHaveCountAsync(0);
        await tab.Link("Kitchen", page.Locator("nav")).ClickAsync();
        await page.Locator(".grid [href*='id=p-0']").First.ClickAsync();
        var viewed = await page.Locator(".product h1").InnerTextAsync();
        await OpenUntilAsync(tab, "/shop", "Recently viewed", $"Because you looked at {viewed}");
        await tab.CheckLayoutAsync("sample-shop");

        await tab.Card("Recommended for you").Locator("[href*='id=p-0']").First.ClickAsync();
        var price = await page.Locator(".product .price").InnerTextAsync();
        await PayAsync(tab, "Ordinary card");
        await tab.SeeAsync("Thank you for your order");
        var story = (await tab.Link("Order story").GetAttributeAsync("href"))!;
        var trace = (await tab.Link("Trace").GetAttributeAsync("href"))!;

        await OpenUntilAsync(
            tab, story, "They landed on /shop", "in the “home” recommendations", $"payment of {price}");
        await Expect(tab.Figure("Total")).ToContainTextAsync(price);
        await OpenUntilAsync(tab, trace, "/shop/api/checkout", "/v1/assess", "/v1/track");

        await OpenUntilAsync(tab, "/shop/confirmation", "Because you");
        await page.GetByText("Start over as a new visitor").ClickAsync();
        await Expect(page).ToHaveURLAsync("/shop");
        await tab.WaitUntilLoadedAsync();
        await Expect(tab.Card("Recommended for you")).Not.ToContainTextAsync("Because you");
    }

    [Fact]
    public async Task A_visitor_chooses_a_size_and_a_suspicious_card_is_noticed()
    {
        var group = await AddShirtAsync();
        await using var tab = await ConsoleTab.OpenAsync(shop);
        tab.ExpectedFault = ".example/";
        await Eventually.BeTrueAsync(async () =>
        {
            using var response = await shop.WithKey("admin").SendAsync(
                HttpMethod.Get, "recommendation", $"/v1/recommendations?placement=product&productId={group}-M");
            return response.IsSuccessStatusCode;
        });

        await tab.GoToAsync($"/shop/search?q={group}");
        await tab.Page.Locator(".grid a").ClickAsync();
        await tab.Page.GetByRole(AriaRole.Radio, new() { Name = "S" }).ClickAsync();
        await Expect(tab.Button("Sold out")).ToBeDisabledAsync();
        await tab.Page.Keyboard.PressAsync("ArrowRight");
        await tab.CheckLayoutAsync("sample-product");
        await PayAsync(tab, "Suspicious card");

        await tab.SeeAsync("Ecom held the payment for review");
    }

    [Fact]
    public async Task The_server_prices_and_checks_the_cart_and_keeps_its_secrets()
    {
        var group = await AddShirtAsync();
        var id = Guid.NewGuid();
        async Task<JsonNode> OrderAsync(string size, int quantity)
        {
            var lines = new[] { new { productId = $"{group}-{size}", quantity, unitPrice = 1 } };
            using var response = await _http.PostAsJsonAsync(
                "/shop/api/checkout", new { checkoutId = id, anonymousId = id, card = "ordinary", lines });
            return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
        }

        Assert.Equal(400, (int?)(await OrderAsync("M", -1))["status"]);
        Assert.Equal(409, (int?)(await OrderAsync("S", 1))["status"]);
        Assert.Equal(409, (int?)(await OrderAsync("unknown", 1))["status"]);
        Assert.Equal(5000, (int?)(await OrderAsync("M", 2))["amount"]);
        Assert.DoesNotContain("\"cost\"", await _http.GetStringAsync("/shop/api/products"));
        var settings = (await _http.GetFromJsonAsync<JsonObject>("/shop/api/settings"))!;
        Assert.Equal(["events", "recommendations", "key"], settings.Select(setting => setting.Key));
        _http.DefaultRequestHeaders.Add("X-Api-Key", $"{settings["key"]}");
        Assert.Equal(HttpStatusCode.Forbidden, await GetStatusAsync($"{settings["events"]}/v1/products"));
    }

    [Fact]
    public async Task The_catalogue_links_to_the_shop_which_responds_only_locally_and_while_it_is_open()
    {
        var admin = shop.WithKey("admin");
        var product = await admin.GetAsync("ingestion", "/v1/products/p-0100");
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync($"{product["url"]}"));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync($"{product["imageUrl"]}"));
        _http.DefaultRequestHeaders.Host = "console.shop.example";
        Assert.Equal(HttpStatusCode.Redirect, await GetStatusAsync("/shop"));
        _http.DefaultRequestHeaders.Host = null;
        using var proxied = await _http.SendAsync(new(HttpMethod.Get, "/shop") { Version = HttpVersion.Version10 });
        Assert.Equal(HttpStatusCode.Redirect, proxied.StatusCode);
        _http.DefaultRequestHeaders.Add("X-Forwarded-For", "192.0.2.1");
        Assert.Equal(HttpStatusCode.Redirect, await GetStatusAsync("/shop"));

        var database = shop.ConsoleDatabase;
        var stored = await database.ExecuteScalarAsync<string>("select settings from sample_shop", null, default);
        await admin.DeleteAsync("console", "/v1/sample-shop");
        HttpStatusCode[] closed = [await GetStatusAsync("/shop"), await GetStatusAsync("/shop/api/products")];
        await database.ExecuteAsync("insert into sample_shop (settings) values (@stored)", new { stored }, default);

        Assert.All(closed, status => Assert.Equal(HttpStatusCode.NotFound, status));
        await admin.AssertAuditedAsync("console", operation => operation.Path == "/v1/sample-shop");
    }

    // Events take a moment to reach the services, and pages do not update themselves.
    private static async Task OpenUntilAsync(ConsoleTab tab, string path, params string[] texts) =>
        await Eventually.ReadAsync(
            async () =>
            {
                await tab.GoToAsync(path);
                return await tab.Page.Locator("main").InnerTextAsync();
            },
            shown => texts.All(text => shown.Contains(text, StringComparison.OrdinalIgnoreCase)));

    private static async Task PayAsync(ConsoleTab tab, string card)
    {
        await tab.Button("Add to cart").ClickAsync();
        await tab.Link("View cart").ClickAsync();
        await tab.Link("Check out").ClickAsync();
        await tab.Page.GetByLabel(card).CheckAsync();
        await tab.Button("Pay now").ClickAsync();
    }

    private async Task<HttpStatusCode> GetStatusAsync(string address)
    {
        using var response = await _http.GetAsync(address);
        return response.StatusCode;
    }

    private async Task<string> AddShirtAsync()
    {
        var group = TestShop.NewId("shirt");
        var products = new[] { (Size: "S", Stock: 0), (Size: "M", Stock: 5) }.Select(variant => new
        {
            product_id = $"{group}-{variant.Size}",
            name = $"{group} {variant.Size}",
            group,
            options = new { variant.Size },
            price = 25,
            cost = 10,
            variant.Stock,
        });
        await shop.WithKey("storefront").PutAsync("ingestion", "/v1/products/bulk", new { products });
        return group;
    }
}
