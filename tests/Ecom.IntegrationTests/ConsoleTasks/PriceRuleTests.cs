using Ecom.Hosting.Keys;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class PriceRuleTests(DemoShop shop)
{
    [Fact]
    public async Task A_planner_sets_the_endings_of_a_category_and_exports_its_advice()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/prices/rules");
        await tab.Button("Add a category").ClickAsync();
        await tab.Dialog.GetByLabel("Category", new() { Exact = true }).SelectOptionAsync("Pets");
        await tab.FillAsync("Price endings", ".49, .99", tab.Dialog);
        await tab.FillAsync("Above competitors", "", tab.Dialog);
        await tab.SubmitAsync();
        await Expect(tab.Row("49, 99").First).ToContainTextAsync("–");
        await tab.CheckLayoutAsync("price-rules");

        await tab.GoToAsync("/prices?category=Pets");
        Assert.Matches(@"(Keep|Test|Raise to) £\d", await tab.DownloadAsync(tab.Button("Export CSV")));
    }
}
