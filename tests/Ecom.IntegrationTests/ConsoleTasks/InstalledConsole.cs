using Ecom.Cli.Demo;
using Ecom.Lab.Browser;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Checks the console of a package or an image, whose assets and addresses differ from a checkout's.</summary>
internal static class InstalledConsole
{
    /// <summary>Signs in with a link, then opens a page with a chart and one that calls every service.</summary>
    public static async Task AssertWorksAsync(SystemClient client, int? proxyPort = null)
    {
        await using var browser = await ConsoleBrowser.StartAsync(client, proxyPort, _ => { }, default);
        var tab = await browser.OpenTabAsync();

        await ConsoleBrowser.LoadAsync(tab, "/customer-reports");
        await tab.Locator(".chart svg").First.WaitForAsync();

        await ConsoleBrowser.LoadAsync(tab, "/settings/audit");
        Assert.Contains("Sign in", await tab.Locator("tbody").InnerTextAsync(), StringComparison.Ordinal);
        Assert.Empty(await tab.Locator(".notice").AllInnerTextsAsync());
    }
}
