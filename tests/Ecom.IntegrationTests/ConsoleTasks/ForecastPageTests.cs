using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class ForecastPageTests(DemoShop shop)
{
    [Fact]
    public async Task A_planner_exports_the_coming_weeks_of_a_category()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/forecast?by=week");
        var shopUnits = await tab.Figure("Next 52 weeks").Locator("strong").InnerTextAsync();

        await tab.Page.Locator(".filters").GetByRole(AriaRole.Combobox).SelectOptionAsync("Kitchen");

        await Expect(tab.Figure("Next 52 weeks").Locator("strong")).Not.ToHaveTextAsync(shopUnits);
        await tab.CheckLayoutAsync("stock-forecast");
        var file = await tab.DownloadAsync(tab.Button("Export CSV", tab.Card("Sales and forecast")));
        Assert.Contains("Forecast,Low,High,Last year", file, StringComparison.Ordinal);
        Assert.InRange(file.Count(letter => letter == '\n'), 53, 56);
    }

    [Fact]
    public async Task A_planner_overwrites_the_growth_and_reads_the_service_level()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/forecast");
        await tab.Button("Change growth").ClickAsync();
        await tab.FillAsync("Growth over last year", "-100", tab.Dialog);
        await tab.Button("Save", tab.Dialog).ClickAsync();
        await tab.SeeAsync("nothing would sell");

        // The demo has no measured growth, so this leaves the forecasts of other tests as they are.
        await tab.FillAsync("Growth over last year", "0", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("It was entered by", tab.Card("Growth"));

        await tab.GoToAsync("/stock/accuracy");
        await tab.SeeAsync("95.0%", tab.Card("Service level"));
    }

    [Fact]
    public async Task A_planner_sees_why_and_chooses_recent_sales()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/products/p-0007");
        await tab.OpenProductTabAsync("Forecast");
        var card = tab.Card("Why this forecast");
        await tab.SeeAsync("The latest weeks count more", card);
        await tab.CheckLayoutAsync("product-forecast-causes");

        await tab.Button("Change basis", card).ClickAsync();
        await tab.Dialog.GetByLabel("Basis", new() { Exact = true }).SelectOptionAsync("recent");
        await tab.SubmitAsync();
        await tab.GoToAsync("/stock/forecast?product=p-0007");
        await tab.SeeAsync("Recent sales", tab.Card("Forecast basis"));

        await tab.Button("Change basis").ClickAsync();
        await tab.Dialog.GetByLabel("Basis", new() { Exact = true }).SelectOptionAsync("");
        await tab.SubmitAsync();
        await tab.SeeAsync("All products have Ecom's forecast", tab.Card("Forecast basis"));
    }
}
