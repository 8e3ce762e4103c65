using Dapper;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Destinations;
using Ecom.Testing;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A marketer's way from a template through the mail tool to a campaign's result.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class CampaignPageTests(DemoShop shop)
{
    private readonly TestCustomers _customers = new(shop);

    [Fact]
    public async Task A_marketer_turns_a_template_into_a_campaign_sends_it_to_the_mail_tool_and_reads_the_result()
    {
        // Each group needs 30 customers. With 120, one is smaller in fewer than one in ten million runs.
        await _customers.AddAsync(120, consenting: 120);
        await using var tool = await MailToolMock.StartAsync<KlaviyoMock>();
        foreach (var number in Enumerable.Range(0, 120))
        {
            tool.AddContact(_customers.GetId(number));
        }

        await using var tab = await shop.OpenAsync(Roles.Marketer, "/destinations");
        var destination = await ConnectAsync(tab, tool);
        try
        {
            var audience = await CreateCampaignAsync(tab);
            await tab.Button("Send to…").ClickAsync();
            await tab.Dialog.GetByLabel("Destination").SelectOptionAsync(_customers.City);
            await tab.SubmitAsync();
            await tab.Button("Export").ClickAsync();
            var lines = (await tab.DownloadAsync(tab.Button("Download CSV", tab.Dialog))).TrimEnd().Split("\r\n");
            Assert.Matches("lifetimeValue.*product3Price", lines[0]);
            Assert.NotEmpty(lines[1].Split(',')[Array.IndexOf(lines[0].Split(','), "product1Id")]);
            var members = Array.ConvertAll(lines[1..], line => line.Split(',')[0]);
            await Eventually.BeTrueAsync(
                () => members.ToHashSet().SetEquals(tool.Lists.Keys.SelectMany(tool.GetMembers)));

            await _customers.OrderAsync(members[..25]);
            await using var database = await shop.ConsoleDatabase.OpenConnectionAsync();
            await database.ExecuteAsync(
                "update profiling.campaigns set ends_at = now() where name = @City", _customers);
            await tab.GoToAsync(tab.Page.Url);
            await tab.SeeAsync("The campaign brought more buyers and more sales.");
            await tab.SeeAsync("312.50", tab.Figure("Extra sales"));
            await tab.CheckLayoutAsync("campaign");
            await shop.As(Roles.Marketer).PostAsync("profiling", $"/v1{audience}/retire");
        }
        finally
        {
            // Erasures in other tests would wait for the mail tool.
            await shop.As(Roles.Marketer).DeleteAsync("profiling", $"/v1{destination}?force=true");
        }
    }

    [Fact]
    public async Task An_audience_with_a_control_group_is_not_offered_a_second_one()
    {
        await using var tab = await shop.OpenAsync(Roles.Marketer, "/audiences/new");
        await tab.FillAsync("Name", _customers.City);
        await tab.FillAsync("Control group", "10");
        await tab.Button("Save audience").ClickAsync();
        await tab.SeeAsync("own control group measures its mails");
        var audience = new Uri(tab.Page.Url).AbsolutePath;

        await Expect(tab.Link("New campaign")).ToHaveCountAsync(0);
        await tab.GoToAsync("/campaigns/new");
        await Expect(tab.Page.Locator("main")).Not.ToContainTextAsync(_customers.City);
        await shop.As(Roles.Marketer).PostAsync("profiling", $"/v1{audience}/retire");
    }

    private async Task<string> ConnectAsync(ConsoleTab tab, MailToolMock tool)
    {
        await tab.Button("Connect a tool").ClickAsync();
        await tab.FillAsync("Name", _customers.City, tab.Dialog);
        await tab.FillAsync("URL", $"{tool.Url}", tab.Dialog);
        await tab.FillAsync("API key", "pk_revoked", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeToastAsync("The test failed");
        await tab.Button("Replace key").ClickAsync();
        await tab.FillAsync("New API key", tool.ApiKey, tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeToastAsync("The connection works");
        await tab.WaitUntilLoadedAsync();
        return new Uri(tab.Page.Url).AbsolutePath;
    }

    /// <returns>The path of the audience.</returns>
    private async Task<string> CreateCampaignAsync(ConsoleTab tab)
    {
        await tab.GoToAsync("/audiences/new");
        await tab.Button("Registered without an order").ClickAsync();
        await tab.Button("Edit as formula").ClickAsync();
        var template = await tab.Page.GetByLabel("Formula").InputValueAsync();
        await tab.FillAsync("Formula", $"{template} and city == \"{_customers.City}\"");
        await tab.FillAsync("Name", _customers.City);
        await tab.Button("Save audience").ClickAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync(_customers.City);
        var audience = new Uri(tab.Page.Url).AbsolutePath;

        await tab.Link("New campaign").ClickAsync();
        await tab.FillAsync("Control group", "50");
        await tab.FillAsync("Name", _customers.City);
        await tab.SeeAsync("too small to show 20% more buyers: it has 120 of");
        await tab.Page.GetByLabel("When you send").SelectOptionAsync("Later");
        await tab.FillAsync("Send date", $"{DateTime.UtcNow.AddDays(3):yyyy-MM-dd}T10:35");
        await tab.CheckLayoutAsync("campaign-form");
        await tab.Button("Save campaign").ClickAsync();
        await tab.SeeAsync("10:35", tab.Figure("Send date"));
        await tab.Link("Edit").ClickAsync();
        await tab.Page.GetByLabel("When you send").SelectOptionAsync("Now");
        await tab.Button("Save campaign").ClickAsync();
        await tab.SeeAsync("The gain is shown when the window ends");
        return audience;
    }
}
