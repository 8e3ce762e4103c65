using System.Net;
using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Fills in the console's sign-in forms without a browser. It keeps cookies and follows no redirect.</summary>
public sealed partial class SignInForms : IDisposable
{
    public const string Password = "correct horse battery";

    public SignInForms(Uri console) =>
        Http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false, CookieContainer = Cookies })
        {
            BaseAddress = console,
        };

    public CookieContainer Cookies { get; } = new();

    public HttpClient Http { get; }

    /// <returns>The address of the redirect.</returns>
    public Task<string> SignInAsync(string email, string password = Password) =>
        SubmitAsync("/login", "/login", ("email", email), ("password", password));

    /// <returns>The address of the redirect.</returns>
    public Task<string> SignInWithKeyAsync(string key) => SubmitAsync("/login", "/login", ("key", key));

    /// <returns>The address of the redirect, or the page with the error.</returns>
    public Task<string> SetPasswordAsync(string link, string password = Password) =>
        SubmitAsync(link, link, ("_handler", "password"), ("password", password), ("repeated", password));

    public async Task<bool> CanOpenAsync(string path = "/account")
    {
        using var response = await Http.GetAsync(path);
        return response.IsSuccessStatusCode;
    }

    /// <summary>Posts a form with the antiforgery token of a page.</summary>
    /// <returns>The address of the redirect, or else the response body.</returns>
    public async Task<string> SubmitAsync(string page, string action, params (string Name, string Value)[] fields)
    {
        var token = Token().Match(await Http.GetStringAsync(page)).Groups[1].Value;
        using var form = new FormUrlEncodedContent(fields.Append(("__RequestVerificationToken", token)).ToDictionary());
        using var response = await Http.PostAsync(action, form);
        return response.Headers.Location?.OriginalString ?? await response.Content.ReadAsStringAsync();
    }

    /// <summary>Gives a browser the session.</summary>
    public Task CopyToAsync(IPage page) => page.Context.AddCookiesAsync(GetBrowserCookies());

    public Microsoft.Playwright.Cookie[] GetBrowserCookies() => [.. Cookies.GetAllCookies().Select(
        cookie => new Microsoft.Playwright.Cookie
        {
            Name = cookie.Name,
            Value = cookie.Value,
            Url = Http.BaseAddress!.AbsoluteUri,
        })];

    public void Dispose() => Http.Dispose();

    [GeneratedRegex("""name="__RequestVerificationToken" value="([^"]+)""")]
    private static partial Regex Token();
}
