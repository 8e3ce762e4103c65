using System.Net;
using Ecom.Console.Keys;
using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An administrator manages API keys.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class KeyTests(DemoShop shop)
{
    [Fact]
    public async Task An_administrator_creates_rotates_and_revokes_a_key()
    {
        var name = DemoShop.NewId("erp");
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings/keys");
        await tab.Button("Create key").ClickAsync();
        await tab.FillAsync("Name", "ann@shop.example", tab.Dialog);
        await tab.Dialog.GetByLabel("Monitor and repair").CheckAsync();
        await tab.Button("Create key", tab.Dialog).ClickAsync();
        await tab.SeeAsync("letters, digits", tab.Dialog);
        await tab.FillAsync("Name", name, tab.Dialog);
        await tab.SubmitAsync();
        await tab.CheckLayoutAsync("settings-keys");
        var old = await TakeSecretAsync(tab);

        await tab.GoToAsync($"/settings/keys?search={name}");
        await tab.Button("Rotate").ClickAsync();
        await tab.SubmitAsync();
        var next = await TakeSecretAsync(tab);
        Assert.Equal(HttpStatusCode.OK, await TryAsync(old));

        await tab.Button("Revoke", tab.Row("Expires in")).ClickAsync();
        await tab.FillAsync("Reason", "Switched over", tab.Dialog);
        await tab.SubmitAsync();
        await Expect(tab.Row(name)).ToHaveCountAsync(1);
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.OK), (await TryAsync(old), await TryAsync(next)));
    }

    [Fact]
    public async Task An_administrator_rotates_the_secret_of_customer_tokens()
    {
        await shop.As(Roles.Admin).PostAsync("recommendation", "/v1/customer-token-secret", new { overlapHours = 0 });
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings/keys");

        await tab.Button("Rotate secret").ClickAsync();
        await tab.SubmitAsync();

        await tab.SeeAsync("ctsec_", tab.Card("Customer tokens"));
        await tab.SeeAsync("The previous one works until", tab.Card("Customer tokens"));
    }

    [Fact]
    public async Task An_administrator_allows_a_site_and_sets_an_expiry()
    {
        var name = DemoShop.NewId("site");
        await CreateAsync(name);
        await using var tab = await shop.OpenAsync(Roles.Admin, $"/settings/keys?search={name}");

        // On a phone, the dialog has to scroll to its buttons.
        await tab.Page.SetViewportSizeAsync(390, 700);
        await tab.Button("Edit").ClickAsync();
        await tab.FillAsync("Origins", "<b>shop</b>", tab.Dialog);
        await tab.FillAsync("Expires on", "2999-01-01", tab.Dialog);
        await tab.Dialog.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await tab.SeeAsync("\"<b>shop</b>\" is not an origin", tab.Dialog);
        await tab.FillAsync("Origins", "https://shop.example", tab.Dialog);
        await tab.SubmitAsync();

        await Expect(tab.Row("https://shop.example")).ToContainTextAsync("Expires in");
    }

    [Fact]
    public async Task Every_change_is_audited_and_a_revoked_key_stays_revoked()
    {
        var admin = shop.As(Roles.Admin);
        var path = $"/v1/keys/{await CreateAsync(DemoShop.NewId("audited"))}";
        var rights = new UpdateKeyRequest { Scopes = [Scopes.View] };

        await admin.PutAsync("console", path, rights);
        var next = await admin.PostAsync("console", $"{path}/rotate", new { overlapHours = 0 });
        await admin.PostAsync("console", $"/v1/keys/{next["key"]!["id"]}/revoke");

        await admin.AssertAuditedAsync("console", one => one.Path.StartsWith("/v1/keys", StringComparison.Ordinal));
        using var revived = await admin.SendAsync(HttpMethod.Put, "console", path, rights);
        Assert.Equal(HttpStatusCode.Conflict, revived.StatusCode);
    }

    private static async Task<string> TakeSecretAsync(ConsoleTab tab)
    {
        var secret = await tab.Card("Copy the new key").Locator("pre").InnerTextAsync();
        await tab.Button("Done").ClickAsync();
        return secret;
    }

    private async Task<string> CreateAsync(string name) => (string)(await shop.As(Roles.Admin).PostAsync(
        "console", "/v1/keys", new CreateKeyRequest { Name = name, Scopes = [Scopes.Collect] }))["key"]!["id"]!;

    private async Task<HttpStatusCode> TryAsync(string secret)
    {
        using var response = await new ShopApi(shop, "", _ => Task.FromResult(("X-Api-Key", secret)))
            .SendAsync(HttpMethod.Get, "console", "/v1/audit");
        return response.StatusCode;
    }
}
