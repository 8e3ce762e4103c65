using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The pages Today and Sales.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class SalesPageTests(DemoShop shop)
{
    // No test changes the campaign, so they share it.
    private static Task<TestCampaign>? _campaign;

    [Fact]
    public async Task An_owner_goes_from_a_headline_figure_to_its_chart()
    {
        var campaign = await GetCampaignAsync(shop);
        var (firstDay, lastDay) = (StockedProducts.Today.AddDays(-12), StockedProducts.Today.AddDays(-2));
        var promotion = new { campaign.Name, discount = 0.1, firstDay, lastDay, products = new[] { campaign.Lamp } };
        await shop.As(Roles.Planner).PutAsync("forecasting", $"/v1/promotions/{campaign.Id}", promotion);
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/today");
        await Expect(tab.Card("Sales and forecast").Locator("details")).ToContainTextAsync(campaign.Name);
        await tab.SeeAsync("expected in the 14 days from today", tab.Card("Sales and forecast"));
        await tab.Button("Definition of Net sales").PressAsync("Enter");
        await tab.SeeAsync("Gross sales minus discounts and refunds");
        await tab.Page.Keyboard.PressAsync("Escape");
        await tab.Link("Last 7 days").ClickAsync();
        await Expect(tab.Card("Totals").Locator("header")).Not.ToContainTextAsync("until");
        await tab.WaitUntilLoadedAsync();

        await tab.Figure("Orders").ClickAsync();

        await tab.SeeAsync("Orders by day");
        await Expect(tab.Page.GetByLabel("Period", new() { Exact = true })).ToHaveValueAsync("7d");
        await tab.CheckLayoutAsync("sales");
        await tab.Link("Next", tab.Card("Products")).ClickAsync();
        await tab.SeeAsync("9–16 of", tab.Card("Products"));
    }

    [Fact]
    public async Task An_owner_compares_sales_with_last_week_and_finds_the_top_products()
    {
        var campaign = await GetCampaignAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Viewer, $"/sales?{campaign.Filter}&channel-sort=-visits");
        await Expect(tab.Figure("Net sales")).ToContainTextAsync("£180.00");

        await tab.Page.GetByLabel("Period", new() { Exact = true }).SelectOptionAsync("Last 7 days");

        await Expect(tab.Card("Totals").Locator(".figures").First.Locator("strong"))
            .ToHaveTextAsync(["£100.00", "2", "£50.00", "5", "40.00%", "£42.00"]);
        await Expect(tab.Figure("Net sales")).ToContainTextAsync("↑ 25% vs £80.00");
        await SeeRowsAsync(tab.Card("Products"), "Arc lamp|2|£30.00|£80.00|0%", "Tin cup|2|£12.00|£20.00|–");
        var days = await tab.DownloadAsync(tab.Button("Export CSV", tab.Card("Totals")));
        Assert.Equal(1 + 7, days.Trim().Split('\n').Length);
        Assert.Contains("Day,Net sales (GBP),Orders,", days, StringComparison.Ordinal);

        await tab.Row("Tin cup").ClickAsync();

        await SeeRowsAsync(tab.Card("Products"), "Tin cup|2|£12.00|£20.00|–");
        await Expect(tab.Card("Sources").Locator("td[data-title='Net sales']")).ToHaveTextAsync(["£10.00", "£10.00"]);
        await tab.SeeAsync("Cannot be filtered by product", tab.Figure("Conversion rate"));
        await tab.SeeAsync("Cannot be filtered by product", tab.Card("Funnel"));
        await tab.SeeAsync("Cannot be filtered by campaign", tab.Card("Products to review"));
        await tab.Link("Remove the filter Product Tin cup").ClickAsync();
        await Expect(tab.Figure("Net sales")).ToContainTextAsync("£100.00");
    }

    [Fact]
    public async Task An_owner_filters_by_a_sales_channel()
    {
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/sales");

        await tab.Link("Sales channels").ClickAsync();
        await tab.Link("app", tab.Card("Sources")).ClickAsync();

        await Expect(tab.Link("Remove the filter Sales channel app")).ToBeVisibleAsync();
        await tab.SeeAsync("Cannot be filtered by sales channel", tab.Card("Funnel"));
        await tab.CheckLayoutAsync("sales-channel");
    }

    [Fact]
    public async Task An_owner_sees_where_visitors_leave_the_funnel()
    {
        var campaign = await GetCampaignAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Viewer, $"/sales?period=7d&{campaign.Filter}");
        var funnel = tab.Card("Funnel");
        await Expect(funnel.Locator("li strong")).ToHaveTextAsync(["5", "4", "3", "3", "2"]);
        await Expect(funnel.Locator("li").Nth(3)).ToContainTextAsync("33% left here");

        await tab.Link("By device").ClickAsync();

        await SeeRowsAsync(funnel, "Mobile|4|75.0%|50.0%|50.0%|25.0%", "Desktop|1|100.0%|100.0%|100.0%|100.0%");
        await Expect(funnel).ToBeInViewportAsync();
    }

    [Fact]
    public async Task A_marketer_reads_sales_by_channel_and_a_campaigns_name_stays_text()
    {
        var campaign = await GetCampaignAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Marketer, $"/products/{Uri.EscapeDataString(campaign.Lamp)}");
        await tab.Link("View sales").ClickAsync();
        await Expect(tab.Figure("Net sales")).ToContainTextAsync("£160.00");
        var sources = tab.Card("Sources");

        await tab.Link("Campaigns").ClickAsync();
        await tab.Link(campaign.Name).ClickAsync();
        await Expect(tab.Link($"Remove the filter Campaign {campaign.Name}")).ToBeVisibleAsync();
        await tab.Link("Remove the filter Product Arc lamp").ClickAsync();

        await SeeRowsAsync(sources, $"{campaign.Name}|6|50.0%|£180.00|–");
        var file = await tab.DownloadAsync(tab.Button("Export CSV", sources));
        Assert.Contains(
            $"\n\"'{campaign.Name}\",\"'{campaign.Name}\",6,0.5,3,60,180,0", file, StringComparison.Ordinal);
        await tab.Link("Channels").ClickAsync();
        await SeeRowsAsync(sources, "Email|2|100.0%|£170.00|–", "Paid search|4|25.0%|£10.00|–");
        await tab.Link("Visits", sources).ClickAsync();
        await Expect(sources.Locator("td:first-child a")).ToHaveTextAsync(["Paid search", "Email"]);
    }

    [Fact]
    public async Task A_merchandiser_finds_failed_searches_and_their_terms_stay_text()
    {
        var campaign = await GetCampaignAsync(shop);
        await using var tab = await shop.OpenAsync(Roles.Merchandiser, $"/sales?{campaign.Filter}");
        var searches = tab.Card("Searches");

        await tab.Link("Without results").ClickAsync();

        await SeeRowsAsync(searches, $"{TestCampaign.FailedTerm}|1|1|0|£0.00");
        var file = await tab.DownloadAsync(tab.Button("Export CSV", searches));
        Assert.Contains($"\n\"'{TestCampaign.FailedTerm}\",1,1,0,0,0", file, StringComparison.Ordinal);
        await tab.Link("Without clicks").ClickAsync();
        await SeeRowsAsync(searches, "lampshade|1|0|1|£0.00");
    }

    [Fact]
    public async Task A_wrong_period_and_filter_are_explained_and_can_be_corrected()
    {
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/sales?from=2020-03-09&to=2020-03-03&filter=size:L");
        await tab.SeeAsync("The address needs a valid first and last day");
        await tab.SeeAsync("'size' is not a dimension");

        await tab.Link("Remove the filter size:L").ClickAsync();
        await tab.SeeAsync("Net sales by day");
        await tab.Page.GetByLabel("Period", new() { Exact = true }).SelectOptionAsync("Custom");
        await tab.FillAsync("From", "2020-03-03");
        await tab.FillAsync("To", "2020-03-09");
        await tab.Button("Apply").ClickAsync();
        await tab.SeeAsync("3–9 Mar 2020, compared with 25 Feb – 2 Mar 2020");
        await tab.Page.GetByLabel("Compare with").SelectOptionAsync("Previous year");

        await tab.SeeAsync("3–9 Mar 2020, compared with 3–9 Mar 2019");
        await Expect(tab.Page).ToHaveURLAsync("/sales?from=2020-03-03&to=2020-03-09&compare=year");
    }

    private static Task<TestCampaign> GetCampaignAsync(DemoShop shop) => _campaign ??= TestCampaign.CreateAsync(shop);

    private static Task SeeRowsAsync(ILocator card, params string[] rows) =>
        Expect(card.Locator("td")).ToHaveTextAsync(rows.SelectMany(row => row.Split('|')));
}
