using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The search box above every page.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class SearchTests(DemoShop shop)
{
    [Fact]
    public async Task One_box_finds_products_customers_payments_and_cases()
    {
        var id = DemoShop.NewId("found");
        var server = shop.WithKey("storefront");
        await server.PutAsync("ingestion", $"/v1/products/{id}", new { name = "Walnut Tray", price = 12 });
        await server.PostAsync(
            "ingestion", "/v1/identify", new { userId = id, traits = new { email = $"{id}@x.example" } });
        await shop.WithKey("checkout").PostAsync(
            "fraud", "/v1/assess", new { paymentId = id, amount = 1234, currency = "GBP", email = $"{id}@y.example" });
        var first = (await shop.As(Roles.Fraud).GetAsync("fraud", "/v1/cases"))["items"]![0]!;
        var (caseId, number) = ($"{first["caseId"]}", $"{first["position"]}");
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/search");

        await SearchAsync(tab, $"{id}@X.example");
        await tab.SeeAsync(id, tab.Card("Customers"));

        await SearchAsync(tab, $"{id}@Y.example");
        await tab.SeeAsync("£12.34", tab.Card("Payments"));

        await SearchAsync(tab, id);
        await tab.SeeAsync("Walnut Tray", tab.Card("Products"));
        await tab.SeeAsync("£12.34", tab.Card("Payments"));
        await tab.CheckLayoutAsync("search");
        await Expect(tab.Page.Locator(".notice")).ToHaveCountAsync(0);

        await SearchAsync(tab, caseId);
        await Expect(tab.Page.GetByRole(AriaRole.Link, new() { Name = "Open case" }))
            .ToHaveAttributeAsync("href", $"/fraud/cases/{caseId}");

        await SearchAsync(tab, $"Case {number}");
        await Expect(tab.Page.GetByRole(AriaRole.Link, new() { Name = $"Open case {number}" }))
            .ToHaveAttributeAsync("href", $"/fraud/cases/{caseId}");
    }

    [Fact]
    public async Task A_role_searches_only_what_it_may_see()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/search?q=c-00001");

        await Expect(tab.Page.Locator("main h2")).ToHaveTextAsync(["Products"]);
        await tab.SeeAsync("your role does not include them");
    }

    [Fact]
    public async Task Pages_orders_and_rows_of_the_sales_report_are_found_by_their_words()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/search?q=ＺＯＮＥ+time");
        await Expect(tab.Card("Pages").Locator("a")).ToHaveTextAsync(["Settings › Shop"]);

        await SearchAsync(tab, "1010 DÉMO");
        await tab.SeeAsync("demo-1010", tab.Card("Orders"));

        var best = (await shop.As(Roles.Viewer).GetAsync("analytics", "/v1/stats?by=product"))["rows"]![0]!;
        var words = $"{best["key"]} {best["label"]}".ToUpperInvariant().Split(' ').Reverse();
        await tab.GoToAsync("/sales");
        await tab.FillAsync("Search", string.Join(' ', words), tab.Card("Products"));
        await Expect(tab.Card("Products").Locator("tbody tr")).ToHaveCountAsync(1);
        await tab.SeeAsync($"{best["label"]}", tab.Card("Products"));
    }

    private static async Task SearchAsync(ConsoleTab tab, string text)
    {
        var box = tab.Page.GetByLabel("Search everything");
        await box.FillAsync(text);
        await box.PressAsync("Enter");
    }
}
