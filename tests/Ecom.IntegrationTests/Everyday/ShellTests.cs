using Ecom.Console.Layout;
using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>The navigation around all pages.</summary>
[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed class ShellTests(SharedShop shop)
{
    [Theory]
    [InlineData(Roles.Viewer, "/today", "Planning Customers Recommendations")]
    [InlineData(Roles.Fraud, "/fraud", "Fraud Planning Customers Recommendations Settings")]
    [InlineData(Roles.Ops, "/system", "Planning Customers Recommendations System Settings")]
    [InlineData(Roles.Marketer, "/customer-reports", "Planning Customers Recommendations")]
    [InlineData(Roles.Admin, "/today", "Fraud Planning Customers Recommendations System Settings")]
    public async Task A_role_starts_on_its_page_and_sees_only_its_sections(string role, string start, string sections)
    {
        await using var tab = await shop.OpenAsync(role, "/");

        Assert.Equal(start, new Uri(tab.Page.Url).AbsolutePath);
        await Expect(tab.Page.Locator(".sections a")).ToHaveTextAsync(["Today", "Sales", .. sections.Split(' ')]);
    }

    [Theory]
    [InlineData(Roles.Viewer)]
    [InlineData(Roles.Admin)]
    public async Task Every_page_that_is_offered_loads_without_an_error(string role)
    {
        await using var tab = await shop.OpenAsync(role, "/not-found");
        var offered = Sections.All.SelectMany(section => section.Tabs)
            .Where(page => role == Roles.Admin || page.Access == Scopes.View);

        foreach (var page in offered)
        {
            // This is what a link does, and takes a fraction of the time of loading the console again.
            await tab.Page.EvaluateAsync("path => Blazor.navigateTo(path)", page.Path);

            await Expect(tab.Page.Locator(":is(.side, main > .tabs) [aria-current]").Last).ToHaveTextAsync(page.Title);
            await tab.WaitUntilLoadedAsync();
            var text = await tab.Page.Locator("main").InnerTextAsync();
            Assert.DoesNotMatch("Page not found|No access|does not allow|service is unavailable", text);
        }
    }

    [Fact]
    public async Task A_phone_has_a_menu_and_remembers_the_theme()
    {
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/settings");
        await tab.SeeAsync("Your role does not include this page");
        await tab.CheckLayoutAsync("no-access");
        await tab.Page.SetViewportSizeAsync(390, 800);

        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Switch between light and dark" }).ClickAsync();
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Menu" }).ClickAsync();
        await tab.Page.Locator(".side").GetByText("Sales").ClickAsync();

        await Expect(tab.Page.Locator(".side")).ToBeHiddenAsync();
        await tab.GoToAsync("/not-found");
        await Expect(tab.Page.Locator("body")).ToHaveCSSAsync("background-color", "rgb(15, 17, 23)");
    }
}
