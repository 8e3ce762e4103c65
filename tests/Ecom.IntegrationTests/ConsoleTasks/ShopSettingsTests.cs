using Ecom.Hosting.Keys;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An administrator describes the shop.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class ShopSettingsTests(DemoShop shop)
{
    [Fact]
    public async Task An_administrator_renames_the_shop()
    {
        var name = DemoShop.NewId("<b>Tea</b>");
        var colleague = shop.As(Roles.Admin, 2);
        var original = await colleague.GetAsync("ingestion", "/v1/shop");
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings");

        await tab.Button("Edit").ClickAsync();
        await tab.FillAsync("Name", name, tab.Dialog);
        await tab.FillAsync("Currency", "chf", tab.Dialog);
        await tab.Button("Save", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Only an empty shop can change", tab.Dialog);
        await tab.FillAsync("Currency", (string)original["baseCurrency"]!, tab.Dialog);
        await tab.SubmitAsync();

        await tab.SeeAsync(name, tab.Card("Details"));
        await tab.SeeAsync(name, tab.Card("History"));
        await colleague.PutAsync("ingestion", "/v1/shop", original);
        await colleague.AssertAuditedAsync("ingestion", operation => operation.Path == "/v1/shop");
    }

    [Fact]
    public async Task An_administrator_adds_and_removes_an_exchange_rate()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings");
        var row = tab.Card("Exchange rates").Locator("tr", new() { HasText = "ISK" });

        await tab.Button("Add rate").ClickAsync();
        await tab.FillAsync("Currency", "krona", tab.Dialog);
        await tab.FillAsync("One unit", "0.00575", tab.Dialog);
        await tab.Button("Save", tab.Dialog).ClickAsync();
        await tab.SeeAsync("is not a rate", tab.Dialog);
        await tab.FillAsync("Currency", "isk", tab.Dialog);
        await tab.SubmitAsync();

        await Expect(row).ToContainTextAsync("0.00575");
        await tab.CheckLayoutAsync("settings-shop");
        await tab.Button("Remove", row).ClickAsync();
        await Expect(row).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Counting_an_event_warns_of_the_restart_and_checks_the_name()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings");

        await tab.Button("Add event").ClickAsync();
        await tab.SeeAsync("payments cannot be assessed", tab.Dialog);
        await tab.FillAsync("Event name", new string('x', 101), tab.Dialog);
        await tab.Button("Save", tab.Dialog).ClickAsync();

        await tab.SeeAsync("1 to 100 characters", tab.Dialog);
    }
}
