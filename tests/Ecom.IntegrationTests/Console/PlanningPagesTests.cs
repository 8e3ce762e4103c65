using System.Net;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Forecasting;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Console;

public sealed class PlanningPagesTests(ConsoleFixture console, Backends backends)
    : IClassFixture<ConsoleFixture>, IClassFixture<Backends>
{
    private const string Missing = "Parts of this page are missing";

    [Fact]
    public async Task Planners_see_what_is_due_and_a_products_sales_and_forecast()
    {
        await using var shop = await RunningForecasting.StartAsync(backends);
        await shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await shop.PublishAsync(shop.Product("tea", stock: 4) with { Name = "<b>Tea & milk</b>" });
        await shop.ForecastAsync("tea", f => f.Next28Days > 83.5);
        await shop.ReadProposalsAsync(list => list.Count == 1);
        await using var host = await console.StartAsync(
            new Dictionary<string, string?> { ["Services:Forecasting"] = shop.Service.Address.ToString() });
        using var browser = await PagesTests.SignInAsync(host.Address, ServiceHost.GetKey(Scopes.Read));

        var overview = WebUtility.HtmlDecode(await PagesTests.ReadAsync(browser, "/planning"));
        Assert.Contains("Orders that are due", overview, StringComparison.Ordinal);
        Assert.DoesNotContain(Missing, overview, StringComparison.Ordinal);
        Assert.Contains("href=\"/planning/tea\"", overview, StringComparison.Ordinal);
        Assert.Contains("4 in stock; 24 expected to sell", overview, StringComparison.Ordinal);

        var page = await PagesTests.ReadAsync(browser, "/planning/tea");
        Assert.Contains("<svg", page, StringComparison.Ordinal);
        Assert.Contains("&lt;b&gt;Tea &amp; milk&lt;/b&gt;", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>Tea", page, StringComparison.Ordinal);
        Assert.DoesNotContain(Missing, page, StringComparison.Ordinal);
        Assert.Contains(
            "There is no forecast", await browser.GetStringAsync("/planning/unknown"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_section_that_fails_to_load_is_reported_and_not_shown_as_empty()
    {
        await using var shop = await RunningForecasting.StartAsync(backends);
        await using var host = await console.StartAsync(
            new Dictionary<string, string?> { ["Services:Forecasting"] = shop.Service.Address.ToString() });
        using var browser = await PagesTests.SignInAsync(host.Address, ServiceHost.GetKey(Scopes.Read));
        Assert.DoesNotContain(Missing, await PagesTests.ReadAsync(browser, "/planning"), StringComparison.Ordinal);

        await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .ExecuteAsync("alter table promotions rename to elsewhere", null, default);

        var page = await browser.GetStringAsync("/planning");
        Assert.Contains(Missing, page, StringComparison.Ordinal);
        Assert.Contains("forecasting/v1/promotions", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_console_without_forecasting_says_so()
    {
        using var browser = await PagesTests.SignInAsync(console.Host.Address, ServiceHost.GetKey(Scopes.Read));

        Assert.Contains("does not answer", await browser.GetStringAsync("/planning"), StringComparison.Ordinal);
    }
}
