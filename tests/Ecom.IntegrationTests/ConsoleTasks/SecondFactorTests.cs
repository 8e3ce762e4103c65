using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Signing in with an authenticator app or a recovery code.</summary>
[Collection(nameof(EmptyShop))]
public sealed class SecondFactorTests(EmptyShop shop) : IAsyncLifetime
{
    private const string CodePage = "/login/code";
    private const string WrongCode = "22222-22222";
    private const string NewPassword = "another long password";

    private readonly string _email = $"{TestShop.NewId("ann")}@shop.example";
    private readonly List<SignInForms> _browsers = [];

    private ShopApi Admin => shop.WithKey("admin");

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync()
    {
        _browsers.ForEach(browser => browser.Dispose());
        return RequireAsync(false);
    }

    [Fact]
    public async Task A_person_sets_up_an_app_signs_in_with_it_replaces_it_and_turns_it_off()
    {
        var elsewhere = OpenBrowser();
        await elsewhere.SetPasswordAsync(await shop.InviteAsync(_email, Roles.Viewer));
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await tab.GoToAsync("/account");
        await EnterPasswordAsync(tab);
        await tab.Button("Set up an app").ClickAsync();
        var app = await ScanAsync(tab);
        await tab.FillAsync("Password", "a wrong guess", tab.Dialog);
        await tab.FillAsync("New code", "12345", tab.Dialog);
        await RejectAsync(tab, "password is wrong");
        await tab.FillAsync("Password", SignInForms.Password, tab.Dialog);
        await RejectAsync(tab, "code is wrong");
        await tab.FillAsync("New code", app.NextCode(), tab.Dialog);
        var codes = await SaveCodesAsync(tab);
        Assert.False(await elsewhere.CanOpenAsync());

        await tab.Page.Context.ClearCookiesAsync();
        await tab.GoToAsync("/account");
        await EnterPasswordAsync(tab);
        await EnterCodeAsync(tab, WrongCode);
        await tab.SeeAsync("code is wrong");
        await EnterCodeAsync(tab, codes[0]);
        await tab.SeeAsync("Recovery codes left: 9");

        await BeginChangeAsync(tab, "Replace the app", codes[1]);
        await tab.FillAsync("New code", app.NextCode(), tab.Dialog);
        await RejectAsync(tab, "code is wrong");
        app = await ScanAsync(tab);
        await tab.FillAsync("New code", app.NextCode(), tab.Dialog);
        var replaced = await SaveCodesAsync(tab);
        await BeginChangeAsync(tab, "New recovery codes", app.NextCode());
        codes = await SaveCodesAsync(tab);
        await BeginChangeAsync(tab, "Turn off", replaced[0]);
        await RejectAsync(tab, "code is wrong");
        await tab.FillAsync("Current code", codes[0], tab.Dialog);
        await tab.SubmitAsync();

        await Expect(tab.Button("Set up an app")).ToBeVisibleAsync();
        Assert.Equal("/", await elsewhere.SignInAsync(_email));
        Assert.Equal(
            ["TurnOffSecondFactor", "ReplaceRecoveryCodes", "SetUpSecondFactor", "SetUpSecondFactor", "InvitePerson"],
            await ListActionsAsync("person"));
    }

    [Fact]
    public async Task An_administrator_requires_a_factor_and_resets_one()
    {
        var colleague = OpenBrowser();
        await colleague.SetPasswordAsync(await shop.InviteAsync($"{TestShop.NewId("bob")}@shop.example", Roles.Viewer));
        await OpenBrowser().SetPasswordAsync(await shop.InviteAsync(_email, Roles.Admin));
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await tab.GoToAsync("/settings/people");
        await EnterPasswordAsync(tab);
        await tab.Button("Require a second factor").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("You have been signed out", tab.Page.Locator(".sign-in"));
        Assert.False(await colleague.CanOpenAsync());

        await EnterPasswordAsync(tab);
        var app = await ScanAsync(tab);
        await EnterCodeAsync(tab, "12345");
        await tab.SeeAsync("code is wrong");
        await tab.CheckLayoutAsync("factor-required");
        await EnterCodeAsync(tab, app.NextCode());
        await tab.SeeAsync("not shown again");
        await tab.CheckLayoutAsync("factor-recovery");
        await tab.Link("I have saved them").ClickAsync();
        await tab.SeeAsync("Second factor", tab.Row(_email));
        await tab.WaitUntilLoadedAsync();

        await tab.Button("Reset factor", tab.Row(_email)).ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("You have been signed out", tab.Page.Locator(".sign-in"));
        await EnterPasswordAsync(tab);
        Assert.NotEqual(app.Key, (await ScanAsync(tab)).Key);
        var records = await Admin.GetAsync("console", $"/v1/audit?actor={_email}");
        Assert.Matches("(?s)ResetSecondFactor.*SetSignInPolicy", $"{records}");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_code_works_once_even_in_several_browsers_at_the_same_time(bool isRecovery)
    {
        var (app, codes) = await JoinAsync();
        SignInForms[] browsers = [await BeginSignInAsync(), await BeginSignInAsync(), await BeginSignInAsync()];
        var late = await BeginSignInAsync();
        var code = isRecovery ? codes[0] : app.NextCode();

        var pages = await Task.WhenAll(browsers.Select(browser => SendCodeAsync(browser, code)));

        Assert.Equal(2, pages.Count(page => page.Contains("already been used", StringComparison.Ordinal)));
        Assert.Matches("already been used", await SendCodeAsync(late, code.ToLowerInvariant().Insert(3, " ")));
        Assert.Matches("code is wrong", await SendCodeAsync(late, $"0{code}"));
        Assert.Single(await Task.WhenAll(browsers.Select(browser => browser.CanOpenAsync())), isIn => isIn);
        Assert.Equal(isRecovery ? 1 : 0, (await ListActionsAsync("sign-in")).Count(one => one == "UseRecoveryCode"));
    }

    [Fact]
    public async Task Wrong_codes_lock_the_account_despite_a_correct_password_and_the_admin_key_is_the_way_back()
    {
        var (_, codes) = await JoinAsync();
        var waiting = await BeginSignInAsync();
        for (var attempt = 1; attempt <= 5; attempt++)
        {
            var page = await SendCodeAsync(await BeginSignInAsync(), WrongCode);
            Assert.Matches(attempt < 5 ? "code is wrong" : "is locked", page);
        }

        Assert.Matches("is locked", await SendCodeAsync(waiting, codes[0]));
        Assert.Matches("is locked", await ResetPasswordAsync(waiting, await CreateLinkAsync(), NewPassword, codes[0]));
        Assert.Contains("LockAccount", await ListActionsAsync("sign-in"));

        var (owner, link) = (OpenBrowser(), $"{(await Admin.PostAsync("console", "/v1/sign-in-links"))["path"]}");
        await owner.SubmitAsync(link, link, ("_handler", "link"));
        Assert.True(await owner.CanOpenAsync("/settings/people"));
        await Admin.DeleteAsync("console", $"/v1/people/{_email}/second-factor");
        Assert.Matches("has expired", await waiting.Http.GetStringAsync(CodePage));
        await SetUpAsync(await BeginSignInAsync());
    }

    [Fact]
    public async Task A_strangers_wrong_passwords_lock_neither_the_owners_browser_nor_a_password_link()
    {
        var (_, codes) = await JoinAsync();
        var (own, stranger) = (await BeginSignInAsync(), OpenBrowser());
        await SendCodeAsync(own, codes[0]);
        await own.SubmitAsync("/account", "/logout");
        for (var attempt = 1; attempt <= 5; attempt++)
        {
            await stranger.SignInAsync(_email, "guess");
        }

        Assert.Matches(CodePage, await own.SignInAsync(_email));
        await SendCodeAsync(own, codes[1]);
        Assert.True(await own.CanOpenAsync());
        Assert.Matches("reason=locked", await stranger.SignInAsync(_email));

        var another = OpenBrowser();
        await ResetPasswordAsync(another, await CreateLinkAsync(), NewPassword, codes[2]);
        Assert.True(await another.CanOpenAsync());
    }

    [Fact]
    public async Task Resetting_the_factor_ends_a_password_link_that_needed_a_code()
    {
        await JoinAsync();
        var link = await CreateLinkAsync();

        await Admin.DeleteAsync("console", $"/v1/people/{_email}/second-factor");

        Assert.DoesNotMatch("name=\"password\"", await OpenBrowser().Http.GetStringAsync(link));
    }

    [Fact]
    public async Task A_password_link_changes_nothing_without_a_code()
    {
        var (_, codes) = await JoinAsync();
        await RequireAsync(false);
        var (browser, link) = (OpenBrowser(), await CreateLinkAsync());

        Assert.Matches("(?s)code is wrong.*name=\"code\"", await browser.SetPasswordAsync(link, NewPassword));
        Assert.False(await browser.CanOpenAsync());
        var withOldPassword = await BeginSignInAsync();
        Assert.Matches("must be at least", await ResetPasswordAsync(browser, link, "short", codes[0]));
        await ResetPasswordAsync(browser, link, NewPassword, codes[0]);

        Assert.True(await browser.CanOpenAsync());
        Assert.Matches("sign-in has expired", await SendCodeAsync(withOldPassword, codes[1]));
        Assert.Matches(CodePage, await OpenBrowser().SignInAsync(_email, NewPassword));
    }

    [Fact]
    public async Task The_database_holds_no_key_or_code_and_an_unreadable_key_is_explained()
    {
        var (app, codes) = await JoinAsync();
        var stored = await shop.ConsoleDatabase.ExecuteScalarAsync<string>(
            "select concat(array(select p::text from people p), array(select a::text from audit_records a))",
            null,
            default);
        Assert.DoesNotMatch(
            $"{app.Key}|{Convert.ToHexStringLower(Encoding.UTF8.GetBytes(app.Key))}|{codes[0].Insert(6, "?")}", stored);

        await shop.ConsoleDatabase.ExecuteAsync(
            "update people set authenticator_key = sha512('other') where email = @email",
            new { email = _email },
            default);
        Assert.Matches("another privacy key", await SendCodeAsync(await BeginSignInAsync(), app.NextCode()));
    }

    [Fact]
    public async Task A_policy_without_its_field_is_rejected()
    {
        using var response = await Admin.SendAsync(HttpMethod.Put, "console", "/v1/sign-in-policy", new { });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Matches("requireSecondFactor", await response.Content.ReadAsStringAsync());
    }

    private static Task<string> SendCodeAsync(SignInForms browser, string code) =>
        browser.SubmitAsync(CodePage, CodePage, ("_handler", "code"), ("code", code));

    private static Task<string> ResetPasswordAsync(SignInForms browser, string link, string password, string code) =>
        browser.SubmitAsync(
            link, link, ("_handler", "password"), ("password", password), ("repeated", password), ("code", code));

    private static async Task<(AuthenticatorApp App, string[] Codes)> SetUpAsync(SignInForms browser)
    {
        Assert.False(await browser.CanOpenAsync());
        var app = new AuthenticatorApp(ReadElement(await browser.Http.GetStringAsync(CodePage), "figcaption"));
        var codes = ReadElement(await SendCodeAsync(browser, app.NextCode()), "pre").Split('\n');
        Assert.True(await browser.CanOpenAsync());
        return (app, codes);

        static string ReadElement(string page, string name) =>
            WebUtility.HtmlDecode(Regex.Match(page, $"<{name}[^>]*>([^<]+)").Groups[1].Value);
    }

    private static async Task<AuthenticatorApp> ScanAsync(ConsoleTab tab) =>
        new(await tab.Page.Locator("figcaption").InnerTextAsync());

    private static async Task EnterCodeAsync(ConsoleTab tab, string code)
    {
        await tab.FillAsync("\\s*Code", code);
        await tab.Page.Locator(".primary").ClickAsync();
    }

    private static async Task BeginChangeAsync(ConsoleTab tab, string button, string code)
    {
        await tab.Button(button).ClickAsync();
        await tab.FillAsync("Password", SignInForms.Password, tab.Dialog);
        await tab.FillAsync("Current code", code, tab.Dialog);
    }

    private static async Task RejectAsync(ConsoleTab tab, string reason)
    {
        await tab.Dialog.Locator("[type=submit]").ClickAsync();
        await tab.SeeAsync(reason, tab.Dialog);
    }

    private static async Task<string[]> SaveCodesAsync(ConsoleTab tab)
    {
        await tab.SubmitAsync();
        var codes = await tab.Page.Locator("pre").InnerTextAsync();
        await tab.Button("I have saved them").ClickAsync();
        await tab.SeeAsync("Recovery codes left: 10");
        return codes.Split('\n');
    }

    private async Task EnterPasswordAsync(ConsoleTab tab)
    {
        await tab.Page.Locator("[name=email]").First.FillAsync(_email);
        await tab.Page.Locator("[name=password]").FillAsync(SignInForms.Password);
        await tab.Button("Sign in").ClickAsync();
    }

    // Accepts an invitation to a shop that requires a second factor.
    private async Task<(AuthenticatorApp App, string[] Codes)> JoinAsync()
    {
        await RequireAsync(true);
        var browser = OpenBrowser();
        Assert.Matches(CodePage, await browser.SetPasswordAsync(await shop.InviteAsync(_email, Roles.Admin)));
        return await SetUpAsync(browser);
    }

    private async Task<SignInForms> BeginSignInAsync()
    {
        var browser = OpenBrowser();
        Assert.Matches($"^{CodePage}", await browser.SignInAsync(_email));
        return browser;
    }

    private SignInForms OpenBrowser()
    {
        _browsers.Add(new SignInForms(shop.Console));
        return _browsers[^1];
    }

    private async Task RequireAsync(bool requireSecondFactor) =>
        await Admin.PutAsync("console", "/v1/sign-in-policy", new { requireSecondFactor });

    private async Task<string> CreateLinkAsync() =>
        $"{(await Admin.PostAsync("console", $"/v1/people/{_email}/password-links"))["path"]}";

    private async Task<IEnumerable<string>> ListActionsAsync(string kind) =>
        (await Admin.GetAsync("console", $"/v1/audit?subject={kind}:{_email}")).AsArray()
            .Select(record => $"{record!["action"]}");
}
