using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Microsoft.Playwright;

namespace Ecom.Lab.Browser;

/// <summary>A headless Chromium that is signed in to the running system's console as an administrator.</summary>
internal sealed class ConsoleBrowser(IPlaywright playwright, IBrowserContext context) : IAsyncDisposable
{
    private const int TimeoutMilliseconds = 180_000;
    private const string IsLoaded =
        """() => document.querySelector("h1") && !document.querySelector("[data-loading], .chart:empty")""";

    public static Task<ConsoleBrowser> StartAsync(
        SystemClient client, Action<string> report, CancellationToken cancellation) =>
        StartAsync(client, proxyPort: null, report, cancellation);

    /// <summary>With a port, names below localhost lead to a proxy on it, whose certificate is accepted.</summary>
    public static async Task<ConsoleBrowser> StartAsync(
        SystemClient client, int? proxyPort, Action<string> report, CancellationToken cancellation)
    {
        var proxyRule = proxyPort is null ? "" : $"MAP *.localhost 127.0.0.1:{proxyPort}, ";
        await DebianPackages.EnsureAsync([DebianPackages.HeadlessChromium], report, cancellation);
        var link = await SignInLink.CreateAsync(client, cancellation);
        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = $"/usr/bin/{DebianPackages.HeadlessChromium}",
            Args = ["--disable-gpu", $"--host-resolver-rules={proxyRule}MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
        });
        var context = await browser.NewContextAsync(new()
        {
            Locale = "en-GB",
            BaseURL = link.GetLeftPart(UriPartial.Authority),
            IgnoreHTTPSErrors = proxyPort is not null,
            ViewportSize = new() { Width = 1400, Height = 900 },
        });
        context.SetDefaultTimeout(TimeoutMilliseconds);
        var page = await context.NewPageAsync();
        await page.GotoAsync($"{link}");
        await page.Locator("main [type=submit]").ClickAsync();
        await page.Locator(".side").WaitForAsync();
        await page.CloseAsync();
        return new ConsoleBrowser(playwright, context);
    }

    /// <summary>Opens an address and waits until all of its data and charts are shown.</summary>
    public static async Task LoadAsync(IPage page, string path)
    {
        await page.GotoAsync(path, new() { WaitUntil = WaitUntilState.Commit });
        await page.WaitForFunctionAsync(IsLoaded);
    }

    /// <summary>Returns the addresses of the links that a selector finds.</summary>
    public static Task<string[]> GetLinksAsync(IPage page, string selector) =>
        page.Locator(selector).EvaluateAllAsync<string[]>("links => links.map(link => link.pathname + link.search)");

    public Task<IPage> OpenTabAsync() => context.NewPageAsync();

    public async ValueTask DisposeAsync()
    {
        await context.Browser!.DisposeAsync();
        playwright.Dispose();
    }
}
