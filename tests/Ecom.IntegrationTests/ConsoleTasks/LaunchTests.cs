using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Launches in the calendar.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class LaunchTests(DemoShop shop)
{
    [Fact]
    public async Task A_planner_plans_a_successor_and_deletes_the_plan()
    {
        var names = (await StockedProducts.CreateAsync(shop)).Names;
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/calendar?kind=launch&past=true");
        await tab.Button("Plan launch").ClickAsync();
        await tab.PickProductAsync(names[2], tab.Dialog.GetByLabel("New product"));
        await tab.Dialog.GetByLabel("Expected demand").SelectOptionAsync("replaces");
        await tab.PickProductAsync(names[0], tab.Dialog.GetByLabel("Other product"));
        await tab.FillAsync("Percent of its demand", "80", tab.Dialog);
        await tab.SubmitAsync();

        await tab.SeeAsync($"Replaces {names[0]}, at 80%", tab.Row(names[2]));
        await tab.CheckLayoutAsync("launches");
        await tab.Button("Delete", tab.Row(names[2])).ClickAsync();
        await tab.SubmitAsync();
        await Microsoft.Playwright.Assertions.Expect(tab.Row(names[2])).ToHaveCountAsync(0);
    }
}
