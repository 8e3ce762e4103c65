using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An analyst's verdict changes how later payments are decided.</summary>
[Collection(nameof(DemoShop))]
public sealed class FraudVerdictTests(DemoShop shop)
{
    [Fact]
    public async Task A_case_is_found_by_its_card_cleared_and_then_confirmed_and_blocked()
    {
        var ring = await PlantedRing.CreateAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud");
        await tab.SeeAsync("of 200 reviews");
        await tab.Button("Find by card or e-mail").ClickAsync();
        await tab.Dialog.Locator("select").SelectOptionAsync("card");
        await tab.FillAsync("Complete value", ring.Name, tab.Dialog);
        await tab.SubmitAsync();
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(1);
        await tab.Page.Locator($"a[href^='{ring.CasePage}']").ClickAsync();
        await tab.SeeAsync("Probability of fraud", tab.Card("Why it was flagged"));

        await tab.Button("Genuine").ClickAsync();
        await tab.Dialog.Locator("select").SelectOptionAsync("7");
        await tab.SubmitAsync();
        await tab.SeeAsync($"{ring.Name}-6", tab.Card("Clearances"));
        await tab.GoToAsync($"/fraud/clearances?customer={ring.Name}-6");
        await tab.CheckLayoutAsync("fraud-clearances");
        await tab.Button("Revoke").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("No clearances");

        await shop.As(Roles.Fraud).PostAsync("fraud", $"{ring.CasePath}/reopen", new { reason = "A chargeback." });
        await tab.GoToAsync(ring.CasePage);
        await tab.Button("Fraud").ClickAsync();
        await tab.SubmitAsync();
        var offer = tab.Card("Block what the fraud used");
        await offer.GetByLabel($"Device <b>{ring.Name}</b>").UncheckAsync();
        await tab.Button("Block 1 value").ClickAsync();
        await Expect(offer.GetByRole(AriaRole.Link, new() { Name = "Blocked" }))
            .ToHaveAttributeAsync("href", "/fraud/lists/blocked_cards");
        await tab.CheckLayoutAsync("fraud-block");
    }
}
