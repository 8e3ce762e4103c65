using System.Net.Http.Json;
using Ecom.Contracts.Customers;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Profiling;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Console;

public sealed class CustomerPagesTests(ConsoleFixture console, Backends backends)
    : ProfilingFixture(backends), IClassFixture<ConsoleFixture>
{
    [Fact]
    public async Task Marketing_pages_show_retention_and_customer_profiles()
    {
        var now = TimeProvider.System.GetUtcNow();
        await PublishAsync(ShopMessages.Order("o1", "ann <b>", now.AddDays(-40), pounds: 12));
        await PublishAsync(ShopMessages.Order("o2", "ann <b>", now.AddDays(-3), pounds: 8));
        await ReadProfileAsync(Uri.EscapeDataString("ann <b>"), profile => profile.Orders == 2);
        await using var host = await console.StartAsync(
            new Dictionary<string, string?> { ["Services:Profiling"] = Service.Address.ToString() });
        using var browser = await PagesTests.SignInAsync(host.Address, ServiceHost.GetKey(Scopes.Read));

        var overview = await PagesTests.ReadAsync(browser, "/customers");
        Assert.Equal(2, overview.Split("<svg xmlns").Length - 1);
        Assert.Contains("none yet", overview, StringComparison.Ordinal);
        Assert.Contains("No product of first orders stands out yet", overview, StringComparison.Ordinal);

        await PublishAsync(ShopMessages.Identified("ann <b>", "FR", now) with { Gender = "female" });
        await PromoteAsync(1, ("Loyal", 1_000), ("Champions", 90_000));
        await ReadProfileAsync(Uri.EscapeDataString("ann <b>"), profile => profile.Segment == "Loyal");
        await SettleAsync();
        overview = await PagesTests.ReadAsync(browser, "/customers");
        Assert.Equal(3, overview.Split("<svg xmlns").Length - 1);
        Assert.Contains("<td>female</td>", overview, StringComparison.Ordinal);

        using var found = await browser.GetAsync("/customers?id=ann+%3Cb%3E");
        Assert.Equal("/customers/ann%20%3Cb%3E", found.Headers.Location?.OriginalString
            ?? found.RequestMessage!.RequestUri!.AbsolutePath);
        var page = await PagesTests.ReadAsync(browser, "/customers/ann%20%3Cb%3E");
        Assert.Contains("<h1>ann &lt;b&gt;</h1>", page, StringComparison.Ordinal);
        Assert.Contains("<dt>Spent</dt><dd>20 GBP</dd>", page, StringComparison.Ordinal);
        Assert.Contains(
            "Nothing is known", await browser.GetStringAsync("/customers/nobody"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Marketing_pages_show_audiences_with_members_and_holdouts()
    {
        var now = TimeProvider.System.GetUtcNow();
        await PublishAsync(ShopMessages.Identified("ann", "FR", now) with
        {
            Consents = [new Consent { Purpose = "marketing", Granted = true, At = now }],
        });
        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") == 1);
        using var client = Service.CreateClient(Scopes.Admin);
        using var saved = await client.PostAsJsonAsync("/v1/audiences", new
        {
            name = "<i>French</i>",
            purpose = "marketing",
            condition = "country == \"FR\"",
            controlShare = 0.000001,
        });
        await Eventually.BeTrueAsync(async () => await CountAsync("audience_members") == 1);
        await using var host = await console.StartAsync(
            new Dictionary<string, string?> { ["Services:Profiling"] = Service.Address.ToString() });
        using var browser = await PagesTests.SignInAsync(host.Address, ServiceHost.GetKey(Scopes.Read));

        var overview = await PagesTests.ReadAsync(browser, "/audiences");
        Assert.Contains("&lt;i&gt;French&lt;/i&gt;", overview, StringComparison.Ordinal);
        var page = await PagesTests.ReadAsync(browser, saved.Headers.Location!.OriginalString["/v1".Length..]);
        Assert.Contains("href=\"/customers/ann\"", page, StringComparison.Ordinal);
        Assert.Contains("Too few to compare", page, StringComparison.Ordinal);
        Assert.Contains("<td class=\"number\">0 GBP</td>", page, StringComparison.Ordinal);
    }
}
