using System.Net;
using Ecom.Console.Accounts;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An administrator decides who uses the console.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class PeopleTests(DemoShop shop)
{
    private readonly string _email = $"{DemoShop.NewId("ann")}@shop.example";

    [Fact]
    public async Task A_colleague_is_invited_gets_another_role_and_is_disabled_in_an_open_tab()
    {
        await using var admin = await shop.OpenAsync(Roles.Admin, "/settings/people");
        await admin.Button("Invite a person").ClickAsync();
        await admin.FillAsync("E-mail", _email, admin.Dialog);
        await admin.Button("Create invitation", admin.Dialog).ClickAsync();
        await admin.SeeAsync("Choose at least one role");
        await admin.Dialog.GetByLabel("Planner").CheckAsync();
        await admin.SubmitAsync();
        var link = await admin.Page.Locator("pre").InnerTextAsync();
        await admin.CheckLayoutAsync("people");

        await using var ann = await ConsoleTab.OpenAsync(shop);
        await ann.GoToAsync(link);
        await ChoosePasswordAsync(ann, repeated: "a typing error");
        await ann.SeeAsync("The two passwords differ");
        await ann.CheckLayoutAsync("invitation");
        await ChoosePasswordAsync(ann, SignInForms.Password);
        await Expect(ann.Page).ToHaveURLAsync("/stock");

        await admin.FillAsync("Search", _email);
        await admin.SeeAsync("Active", admin.Row(_email));
        await admin.Button("Change roles", admin.Row(_email)).ClickAsync();
        await admin.Dialog.GetByLabel("Fraud analyst").CheckAsync();
        await admin.SubmitAsync();
        await ann.SeeAsync("Fraud", ann.Page.Locator(".side"));

        await admin.Button("Disable", admin.Row(_email)).ClickAsync();
        await ann.GoToAsync(link);
        await ann.SeeAsync("This link has already been used");
        await ann.GoToAsync("/account");
        await admin.SubmitAsync();
        await ann.SeeAsync("You have been signed out");
        using var forms = new SignInForms(shop.Console);
        Assert.Contains("reason=disabled", await forms.SignInAsync(_email), StringComparison.Ordinal);

        await admin.Button("Remove", admin.Row(_email)).ClickAsync();
        await admin.FillAsync("Reason", "Left the company", admin.Dialog);
        await admin.SubmitAsync();
        await admin.SeeAsync("Nothing in this list matches");
    }

    [Fact]
    public async Task The_last_administrator_stays_unless_a_key_removes_them()
    {
        await using var console = new OwnConsole(shop);
        await console.StartAsync();
        using var forms = new SignInForms(console.Address);
        await forms.SetPasswordAsync(await console.InviteAsync(_email, Roles.Admin));
        var invitation = await console.InviteAsync("bob@shop.example", Roles.Admin);
        await using var tab = await ConsoleTab.OpenAsync(shop);
        await forms.CopyToAsync(tab.Page);
        await tab.GoToAsync($"{console.Address}settings/people");

        await tab.Button("Change roles", tab.Row(_email)).ClickAsync();
        await tab.Dialog.GetByLabel("Administrator").UncheckAsync();
        await tab.Dialog.GetByLabel("Viewer").CheckAsync();
        await tab.Button("Save", tab.Dialog).ClickAsync();
        await tab.SeeAsync("This is the last administrator");

        using var bob = new SignInForms(console.Address);
        await bob.SetPasswordAsync(invitation);
        await tab.SubmitAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("No access");

        using var key = console.CreateAdminClient();
        using var response = await key.PatchAsJsonAsync("/v1/people/bob@shop.example", new { disabled = true });
        Assert.False(await bob.CanOpenAsync());
    }

    [Fact]
    public async Task Only_the_newest_link_works_and_every_change_is_audited()
    {
        var admin = shop.As(Roles.Admin, 2);
        using var forms = new SignInForms(shop.Console);
        var first = await shop.InviteAsync(_email.ToUpperInvariant(), Roles.Viewer, admin);
        await admin.DeleteAsync("console", $"/v1/people/{_email}/second-factor");
        await shop.ConsoleDatabase.ExecuteAsync(
            "update one_time_links set expires_at = now() where email = @email", new { email = _email }, default);
        Assert.Contains("link has expired", await forms.SetPasswordAsync(first), StringComparison.Ordinal);

        var second = (string)(await admin.PostAsync("console", $"/v1/people/{_email}/password-links"))["path"]!;
        Assert.Contains("was replaced", await forms.SetPasswordAsync(first), StringComparison.Ordinal);
        Assert.Contains("must be at least", await forms.SetPasswordAsync(second, "short"), StringComparison.Ordinal);
        await forms.SetPasswordAsync(second);
        Assert.Contains("already been used", await forms.SetPasswordAsync(second), StringComparison.Ordinal);
        await admin.CallAsync(HttpMethod.Patch, "console", $"/v1/people/{_email}", new PersonChange([Roles.Admin]));
        Assert.True(await forms.CanOpenAsync("/settings/people"));
        await admin.DeleteAsync("console", $"/v1/people/{_email}");
        Assert.False(await forms.CanOpenAsync());

        await admin.AssertAuditedAsync("console", one => one.Path.StartsWith("/v1/people", StringComparison.Ordinal));
        var change = (await admin.GetAsync("console", $"/v1/audit?subject=person:{_email}"))[1]!;
        Assert.Equal("viewer admin", $"{change["before"]!["roles"]![0]} {change["after"]!["roles"]![0]}");
    }

    [Theory]
    [InlineData("no address", Roles.Viewer, HttpStatusCode.BadRequest)]
    [InlineData("Ann <ann@shop.example>", Roles.Viewer, HttpStatusCode.BadRequest)]
    [InlineData("ann@shop.example", "boss", HttpStatusCode.BadRequest)]
    [InlineData(null, Roles.Viewer, HttpStatusCode.Conflict)]
    public async Task An_invalid_or_repeated_invitation_is_rejected(string? email, string role, HttpStatusCode status)
    {
        if (email is null)
        {
            await shop.InviteAsync(_email, role);
        }

        using var response = await shop.As(Roles.Admin).SendAsync(
            HttpMethod.Post, "console", "/v1/people", new InvitationRequest(email ?? _email, [role]));

        Assert.Equal(status, response.StatusCode);
    }

    private static async Task ChoosePasswordAsync(ConsoleTab tab, string repeated)
    {
        await tab.Page.Locator("[name=password]").FillAsync(SignInForms.Password);
        await tab.Page.Locator("[name=repeated]").FillAsync(repeated);
        await tab.Button("Save and sign in").ClickAsync();
    }
}
