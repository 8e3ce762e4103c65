using System.Text.Json.Nodes;
using Ecom.Console.Accounts;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Options;
using Xunit;

namespace Ecom.IntegrationTests.Console;

/// <summary>The console behind a proxy that terminates TLS.</summary>
[Collection(nameof(ConsoleFixture))]
public sealed class PublicAddressTests(ConsoleFixture fixture)
{
    private const string Public = "https://console.shop.example";

    [Fact]
    public async Task Cookies_are_secure_and_links_use_the_public_address()
    {
        await using var provider = await ServiceHost.StartAsync(
            _ => { },
            app => app.MapGet(ConsoleTokens.DiscoveryPath, (HttpRequest request) =>
                new JsonObject { ["authorization_endpoint"] = $"http://{request.Host}/authorize" }),
            new Dictionary<string, string?>());
        await using var console = await fixture.StartAsync(new Dictionary<string, string?>
        {
            ["Proxy:PublicUrl"] = "https://api.shop.example/{service}",
            ["Console:PublicUrl"] = Public,
            ["Console:Oidc:Authority"] = provider.Address.AbsoluteUri,
            ["Console:Oidc:ClientId"] = "ecom",
            ["Console:Oidc:ClientSecret"] = "secret",
            ["Console:Oidc:Roles:admin:0"] = "admins",
        });
        using var admin = console.CreateClient(Scopes.Admin);
        using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false });
        http.BaseAddress = console.Address;

        using var page = await http.GetAsync("/account");
        using var challenge = await http.GetAsync("/login/sso");
        using var form = await http.GetAsync("/login");
        using var signedIn = await SignInAsync(http, form);
        using var created = await admin.PostAsync("/v1/sign-in-links", null);

        Assert.Equal($"{Public}/login", page.Headers.Location!.GetLeftPart(UriPartial.Path));
        var query = QueryHelpers.ParseQuery(challenge.Headers.Location!.Query);
        Assert.Equal($"{Public}/signin-oidc", query["redirect_uri"].ToString());
        Assert.All(
            new[] { challenge, form, signedIn }.SelectMany(response => response.Headers.GetValues("Set-Cookie")),
            cookie => Assert.Contains("; secure", cookie, StringComparison.Ordinal));
        var link = await created.Content.ReadFromJsonAsync<OneTimeLink>();
        Assert.Equal(Public + link!.Path, link.Url);

        // Services download the console's key from its internal address.
        var discovery = await http.GetFromJsonAsync<JsonNode>(ConsoleTokens.DiscoveryPath);
        Assert.Equal($"{console.Address}.well-known/jwks.json", (string?)discovery!["jwks_uri"]);
    }

    [Fact]
    public async Task An_address_with_a_path_is_rejected_at_startup()
    {
        var error = await Assert.ThrowsAsync<OptionsValidationException>(
            () => fixture.StartAsync(new Dictionary<string, string?> { ["Proxy:PublicUrl"] = $"{Public}/ecom" }));

        Assert.Contains("a host of its own", error.Message, StringComparison.Ordinal);
    }

    // A cookie container would not send a secure cookie to the internal address.
    private static async Task<HttpResponseMessage> SignInAsync(HttpClient http, HttpResponseMessage form)
    {
        const string Token = "__RequestVerificationToken";
        using var request = new HttpRequestMessage(HttpMethod.Post, "/login");
        request.Headers.Add("Cookie", form.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        request.Content = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["key"] = ServiceHost.GetKey(Scopes.Admin),
            [Token] = (await form.Content.ReadAsStringAsync()).Split($"{Token}\" value=\"")[1].Split('"')[0],
        });
        return await http.SendAsync(request);
    }
}
