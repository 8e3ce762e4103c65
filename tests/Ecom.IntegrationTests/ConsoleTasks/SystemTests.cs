using System.Net;
using Ecom.Cli.Services;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An operator checks the health and the metrics of the services.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class SystemTests(DemoShop shop)
{
    [Fact, Lane(Lane.Alone)]
    public async Task The_status_page_puts_trouble_first_and_folds_healthy_queues()
    {
        await SystemRepairTests.RejectAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Ops, "/system");

        await tab.SeeAsync("rejected event", tab.Card("Needs attention"));
        await Expect(tab.Page.Locator("main h2").First).ToHaveTextAsync("Needs attention");
        await Expect(tab.Card("Services").Locator("tbody tr")).ToHaveCountAsync(ServiceDefinition.All.Count);
        await Expect(tab.Card("Newest events").Locator("tbody tr")).ToHaveCountAsync(15);
        await Expect(tab.Card("Rebuilds")).ToHaveCountAsync(0);
        await Expect(tab.Row("fraud-history")).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("system");

        await tab.Button("Show all queues").ClickAsync();
        await Expect(tab.Row("fraud-history")).ToBeVisibleAsync();
        await tab.Page.GetByRole(AriaRole.Link, new() { Name = "Review events" }).ClickAsync();
        await Expect(tab.Card("Reasons")).ToBeVisibleAsync();
    }

    [Fact, Lane(Lane.Alone)]
    public async Task A_rebuild_is_started_and_recorded()
    {
        await using var tab = await shop.OpenAsync(Roles.Ops, "/system");
        await tab.Page.GetByText("Rebuild data by hand").ClickAsync();
        var counters = tab.Page.GetByRole(AriaRole.Group, new() { Name = "Fraud counters" });
        await Expect(counters).ToContainTextAsync("Built");
        var before = (await ReadNewestAsync()).Number;

        await tab.Button("Rebuild", counters).ClickAsync();
        await tab.SubmitAsync();

        await shop.As(Roles.Ops).AssertAuditedAsync("fraud", operation => operation.Path == "/v1/generations");
        Assert.Equal(before + 1, (await Eventually.ReadAsync(ReadNewestAsync, one => one.State == "active")).Number);
        await Expect(counters).ToContainTextAsync("compared records differed");

        async Task<(int Number, string State)> ReadNewestAsync()
        {
            var newest = (await shop.As(Roles.Ops).GetAsync("fraud", "/v1/generations"))[0]!;
            return ((int)newest["number"]!, $"{newest["state"]}");
        }
    }

    [Fact]
    public async Task A_service_that_is_down_is_named_while_the_rest_works()
    {
        await using var replica = await shop.StartConsoleAsync(without: "fraud");
        await using var tab = await shop.OpenAsync(Roles.Ops, $"{replica.Address}system");

        await tab.SeeAsync("Fraud does not respond", tab.Card("Needs attention"));
        await tab.Page.GetByText("Rebuild data by hand").ClickAsync();
        await tab.SeeAsync("The fraud service is unavailable", tab.Card("Rebuilds"));
        await Expect(tab.Card("Newest events").Locator("tbody tr")).ToHaveCountAsync(15);

        await tab.GoToAsync($"{replica.Address}system/messages");
        await tab.SeeAsync("The fraud service is unavailable");
        await Expect(tab.Card("Messages")).Not.ToContainTextAsync("No failed messages");
        await tab.GoToAsync($"{replica.Address}system/messages/fraud/{Guid.NewGuid()}");
        await tab.SeeAsync("The fraud service is unavailable");
        await tab.GoToAsync($"{replica.Address}system/messages/profiling/{Guid.NewGuid()}");
        await tab.SeeAsync("No such message");
    }

    [Fact]
    public async Task The_metrics_of_a_week_lead_to_slow_requests()
    {
        var ops = shop.As(Roles.Ops);
        await Eventually.BeTrueAsync(async () =>
        {
            await ops.GetAsync("ingestion", "/v1/summary");
            return (await ops.GetAsync("console", "/v1/metrics"))["services"]!.AsArray()
                .Any(one => $"{one!["service"]}" == "ingestion" && (double?)one["total"]!["p50Ms"] < 10_000);
        });
        await using var tab = await shop.OpenAsync(Roles.Ops, "/system/metrics");
        await Expect(tab.Card("Latency").Locator("svg")).ToContainTextAsync("Ingestion");
        await tab.CheckLayoutAsync("system-metrics");

        await tab.Page.GetByLabel("Period", new() { Exact = true }).SelectOptionAsync("168");
        await tab.Row("Ingestion").Locator("a[href*='minutes=10080&slower']").ClickAsync();

        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("Traces");
        await Expect(tab.Page.GetByLabel("Service", new() { Exact = true })).ToHaveValueAsync("ecom-ingestion");
        using var tooLong = await ops.SendAsync(HttpMethod.Get, "console", "/v1/metrics?hours=169");
        Assert.Equal(HttpStatusCode.BadRequest, tooLong.StatusCode);
    }

    [Fact]
    public async Task A_viewer_does_not_see_the_newest_events()
    {
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/system");

        await tab.SeeAsync("Your role does not include this page");
    }
}
