using Ecom.Cli.Services;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>How a sign-in starts, lasts and ends.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class SessionTests(DemoShop shop)
{
    private const string NewPassword = "another long password";

    private readonly string _email = $"{DemoShop.NewId("bob")}@shop.example";

    [Fact]
    public async Task A_form_outlasts_an_expired_sign_in_and_signing_out_closes_every_tab()
    {
        using var original = new SignInForms(shop.Console);
        await original.SetPasswordAsync(await shop.InviteAsync(_email, Roles.Viewer));
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await original.CopyToAsync(tab.Page);
        await tab.GoToAsync("/account");
        await tab.FillAsync("Current password", "a wrong guess");
        await tab.FillAsync("New password", NewPassword);
        await tab.FillAsync("Repeat", NewPassword);
        await tab.Button("Change password").ClickAsync();
        await tab.SeeAsync("The current password is wrong");
        await tab.FillAsync("Current password", SignInForms.Password);

        await ExpireAsync("0");
        await tab.Button("Change password").ClickAsync();
        await tab.SeeAsync("Your sign-in has expired", tab.Card("Password"));
        var second = await tab.Page.Context.RunAndWaitForPageAsync(
            () => tab.Card("Password").GetByText("Sign in again").ClickAsync());
        await second.GetByLabel("E-mail address").FillAsync(_email);
        foreach (var (password, next) in new[] { ("a wrong guess", "main .notice"), (SignInForms.Password, ".side") })
        {
            await second.Locator("[name=password]").FillAsync(password);
            await second.Locator(".primary").ClickAsync();
            await Expect(second.Locator(next)).ToBeVisibleAsync();
        }

        Assert.False(await original.CanOpenAsync());
        using var elsewhere = new SignInForms(shop.Console);
        Assert.Equal("/", await elsewhere.SignInAsync(_email));
        await tab.Button("Change password").ClickAsync();
        await tab.SeeToastAsync("Your password was changed");
        Assert.False(await elsewhere.CanOpenAsync());
        Assert.Equal("/", await elsewhere.SignInAsync(_email, NewPassword));

        await tab.Page.GetByText("Sign out").ClickAsync();
        await Expect(second.GetByText("You have been signed out")).ToBeVisibleAsync();
        Assert.True(await elsewhere.CanOpenAsync());
    }

    [Fact]
    public async Task Working_in_an_open_tab_extends_the_session()
    {
        using var forms = new SignInForms(shop.Console);
        await forms.SetPasswordAsync(await shop.InviteAsync(_email, Roles.Viewer));
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await forms.CopyToAsync(tab.Page);
        await tab.GoToAsync("/not-found");
        await ExpireAsync("1 hour");

        await tab.Page.Locator(".user").GetByText("Account").ClickAsync();

        await Eventually.BeTrueAsync(() => shop.ConsoleDatabase.ExecuteScalarAsync<bool>(
            "select expires_at > now() + interval '7 hours' from sessions where email = @email",
            new { email = _email },
            default));
    }

    [Fact]
    public async Task Five_wrong_passwords_lock_the_account_and_a_new_password_unlocks_it()
    {
        var admin = shop.As(Roles.Admin);
        using var forms = new SignInForms(shop.Console);
        await forms.SetPasswordAsync(await shop.InviteAsync(_email, Roles.Viewer));
        await forms.SubmitAsync("/login", "/logout");
        foreach (var reason in new[] { "wrong", "wrong", "wrong", "wrong", "locked" })
        {
            Assert.Contains($"reason={reason}", await forms.SignInAsync(_email, "guess"), StringComparison.Ordinal);
        }

        Assert.Contains("reason=locked", await forms.SignInAsync(_email), StringComparison.Ordinal);
        var records = await admin.GetAsync("console", $"/v1/audit?subject=sign-in:{_email}");
        Assert.Equal(
            ["LockAccount", "SignOut", "SignIn", "SetPassword"], records.AsArray().Select(one => $"{one!["action"]}"));

        var link = await admin.PostAsync("console", $"/v1/people/{_email}/password-links");
        await forms.SetPasswordAsync((string)link["path"]!, NewPassword);
        Assert.Equal("/", await forms.SignInAsync(_email, NewPassword));
    }

    [Fact]
    public async Task A_sign_in_link_works_once_and_a_key_has_only_its_own_rights()
    {
        var link = (string)(await shop.WithKey("admin").PostAsync("console", "/v1/sign-in-links"))["path"]!;
        await shop.WithKey("admin").AssertAuditedAsync("console", operation => operation.Id == "CreateSignInLink");
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await tab.GoToAsync(link);
        await tab.CheckLayoutAsync("sign-in-link");
        await tab.Page.Locator("main [type=submit]").ClickAsync();
        await tab.SeeAsync("Settings", tab.Page.Locator(".side"));
        await tab.GoToAsync(link);
        await tab.SeeAsync("This link has already been used");

        await tab.GoToAsync("/login?returnUrl=/settings/people");
        await tab.Page.GetByText("Use an API key").ClickAsync();
        await tab.Page.GetByLabel("API key").FillAsync(ApiKeyFile.Read(shop.Instance)["fraud-team"]);
        await tab.Button("Sign in with the key").ClickAsync();
        await tab.SeeAsync("Your role does not include this page");
        await tab.SeeAsync("fraud-team");
    }

    [Fact]
    public async Task A_cookie_outlasts_a_restart_and_a_database_outage()
    {
        var key = ServiceHost.GetKey(Scopes.Ops);
        await using var console = new OwnConsole(shop);
        using var forms = new SignInForms(console.Address);
        await console.StartAsync();
        await forms.SignInWithKeyAsync(key);

        await console.StartAsync();
        Assert.True(await forms.CanOpenAsync());
        await console.DropDatabaseAsync();
        Assert.True(await forms.CanOpenAsync());

        using var newcomer = new SignInForms(console.Address);
        await newcomer.SignInWithKeyAsync(key);
        Assert.True(await newcomer.CanOpenAsync());
    }

    private Task<int> ExpireAsync(string after) => shop.ConsoleDatabase.ExecuteAsync(
        "update sessions set expires_at = now() + @after::interval where email = @email",
        new { email = _email, after },
        default);
}
