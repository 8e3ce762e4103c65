using System.Net;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Console;

public sealed class PagesTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>, IDisposable
{
    private static readonly string _opsKey = ServiceHost.GetKey(Scopes.Ops);

    private readonly SignInForms _browser = new(console.Host.Address);

    public void Dispose() => _browser.Dispose();

    [Theory]
    [InlineData("/")]
    [InlineData("/account")]
    [InlineData("/traces")]
    [InlineData("/stock")]
    [InlineData("/products/tea")]
    [InlineData("/customers")]
    [InlineData("/customers/ann")]
    [InlineData("/audiences")]
    [InlineData("/campaigns")]
    [InlineData("/traces/0102030405060708090a0b0c0d0e0f10")]
    public async Task A_page_redirects_to_the_login_without_a_session(string path)
    {
        using var keyed = new SignInForms(console.Host.Address);
        keyed.Http.DefaultRequestHeaders.Add("X-Api-Key", ServiceHost.GetKey(Scopes.Admin));

        foreach (var client in new[] { _browser.Http, keyed.Http })
        {
            using var response = await client.GetAsync(path);

            Assert.Equal(HttpStatusCode.Found, response.StatusCode);
            Assert.StartsWith("/login", response.Headers.Location!.PathAndQuery, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Signing_out_also_ends_a_copy_of_the_cookie()
    {
        Assert.Equal("/", await _browser.SignInWithKeyAsync(_opsKey));
        var cookie = _browser.Cookies.GetAllCookies()["ecom-console"]!;
        using var copy = new SignInForms(console.Host.Address);
        copy.Cookies.Add(console.Host.Address, new Cookie(cookie.Name, cookie.Value));
        Assert.True(cookie.HttpOnly);
        Assert.True(await copy.CanOpenAsync("/traces"));

        await _browser.SubmitAsync("/login", "/logout");

        Assert.False(await _browser.CanOpenAsync("/traces"));
        Assert.False(await copy.CanOpenAsync("/traces"));
    }

    [Fact]
    public async Task A_key_of_scope_read_sees_products_and_no_traces()
    {
        await _browser.SignInWithKeyAsync(ServiceHost.GetKey(Scopes.Read));

        Assert.True(await _browser.CanOpenAsync("/products"));
        Assert.False(await _browser.CanOpenAsync("/traces"));
    }

    [Theory]
    [InlineData("wrong")]
    [InlineData("")]
    [InlineData("test-ingest")]
    public async Task A_wrong_key_or_one_without_a_suitable_scope_is_rejected(string key)
    {
        Assert.Equal("/login?reason=refused", await _browser.SignInWithKeyAsync(key));
        Assert.False(await _browser.CanOpenAsync());
    }

    [Theory]
    [InlineData("*/*", HttpStatusCode.BadRequest)]
    [InlineData("text/html", HttpStatusCode.Found)]
    public async Task A_form_without_its_antiforgery_token_is_rejected(string accept, HttpStatusCode status)
    {
        _browser.Http.DefaultRequestHeaders.Add("Accept", accept);
        using var form = new FormUrlEncodedContent([new("key", _opsKey)]);
        using var response = await _browser.Http.PostAsync("/login", form);

        Assert.Equal(status, response.StatusCode);
        Assert.False(await _browser.CanOpenAsync());
    }

    [Fact]
    public async Task Repeated_failed_logins_are_throttled()
    {
        await using var strict = await console.StartAsync(
            new Dictionary<string, string?> { ["Console:LoginsPerMinute"] = "2" });
        using var browser = new SignInForms(strict.Address);
        await browser.SignInWithKeyAsync("guess");
        await browser.SignInAsync("nobody@shop.example");

        Assert.Equal("/login?reason=wait", await browser.SignInWithKeyAsync(_opsKey));
    }

    [Theory]
    [InlineData("/traces?orderId=o-1", "/traces?orderId=o-1")]
    [InlineData("https://example.org/", "/")]
    [InlineData("//example.org/", "/")]
    [InlineData("/\\example.org/", "/")]
    public async Task Login_redirects_to_the_return_url_only_if_it_is_local(string returnUrl, string expected) =>
        Assert.Equal(
            expected, await _browser.SubmitAsync("/login", "/login", ("key", _opsKey), ("returnUrl", returnUrl)));

    [Fact]
    public async Task A_session_does_not_open_the_api()
    {
        await _browser.SignInWithKeyAsync(_opsKey);
        using var response = await _browser.Http.GetAsync("/v1/traces");

        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task Pages_load_only_console_resources_and_cannot_be_framed()
    {
        using var response = await _browser.Http.GetAsync("/login");

        var policy = Assert.Single(response.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("default-src 'none'", policy, StringComparison.Ordinal);
        Assert.Contains("frame-ancestors 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotMatch("(?<!img-src 'self' data: )http|(?<!style-src-attr ')unsafe", policy);
        Assert.Equal("nosniff", Assert.Single(response.Headers.GetValues("X-Content-Type-Options")));
        Assert.DoesNotContain("://", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }
}
