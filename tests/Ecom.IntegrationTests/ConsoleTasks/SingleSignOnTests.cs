using System.Diagnostics;
using System.Net;
using Ecom.Cli.Infrastructure;
using Ecom.Console.Accounts;
using Ecom.Hosting.Keys;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Signs in through npm's oidc-provider.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class SingleSignOnTests(DemoShop shop) : IAsyncLifetime
{
    private readonly OwnConsole _console = new(shop);
    private Process _provider = null!;

    public async Task InitializeAsync()
    {
        _provider = Process.Start(new ProcessStartInfo("node", ["oidc.js", _console.Address.AbsoluteUri])
        {
            WorkingDirectory = Path.Combine(Repository.Root, "tests", "libraries"),
            RedirectStandardOutput = true,
        })!;
        await _console.StartAsync(
            ("Console:Oidc:Authority", await _provider.StandardOutput.ReadLineAsync()),
            ("Console:Oidc:ClientId", "ecom"),
            ("Console:Oidc:ClientSecret", "secret"),
            ("Console:Oidc:Scopes:0", "groups"),
            ("Console:Oidc:Roles:Fraud:0", "risk"),
            ("Console:Oidc:Roles:planner:0", "buyers"));
    }

    public async Task DisposeAsync()
    {
        _provider.Kill();
        _provider.Dispose();
        await _console.DisposeAsync();
    }

    [Fact]
    public async Task Groups_decide_the_roles_and_each_rejection_says_why()
    {
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await SignInAsync(tab, "ann", "staff risk buyers");
        await Expect(tab.Card("Your roles").Locator("dt")).ToHaveTextAsync(["Fraud analyst", "Planner"]);
        await SignInAsync(tab, "ann", "buyers");
        await Expect(tab.Card("Your roles").Locator("dt")).ToHaveTextAsync(["Planner"]);

        using var admin = _console.CreateAdminClient();
        using var promoted = await admin.PatchAsJsonAsync("/v1/people/ann@shop.example", new PersonChange(["admin"]));
        Assert.Equal(HttpStatusCode.Conflict, promoted.StatusCode);
        using var disabled = await admin.PatchAsJsonAsync("/v1/people/ann@shop.example", new { disabled = true });
        await tab.SeeAsync("You have been signed out");

        await _console.InviteAsync("local@shop.example", Roles.Admin);
        foreach (var (account, groups, message) in new[]
        {
            ("ann", "buyers", "Your account is disabled"),
            ("bob", "staff", "None of your groups has a role"),
            ("local", "risk", "Another account has your e-mail address"),
            ("unverified", "risk", "no verified e-mail address"),
            ("", "", "failed or was cancelled"),
        })
        {
            await SignInAsync(tab, account, groups);
            await tab.SeeAsync(message);
        }

        await tab.CheckLayoutAsync("sign-in");
        _provider.Kill();
        await _provider.WaitForExitAsync();
        await tab.GoToAsync($"{_console.Address}login/sso");
        await tab.SeeAsync("Single sign-on failed");
    }

    private async Task SignInAsync(ConsoleTab tab, string account, string groups)
    {
        await tab.GoToAsync($"{_console.Address}login?returnUrl=/account");
        await tab.Page.Context.ClearCookiesAsync(new() { Domain = "localhost" });
        await tab.Page.GetByText("Use single sign-on").ClickAsync();
        await tab.Page.GetByLabel("Account").FillAsync(account);
        await tab.Page.GetByLabel("Groups").FillAsync(groups);
        await tab.Page.GetByText("Continue").ClickAsync();
    }
}
