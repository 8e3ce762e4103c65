using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A marketer builds audiences over events and from reports, without writing a formula.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class AudienceBuilderTests(DemoShop shop)
{
    private const string Quiz = "count_events(\"Quiz Finished\")";

    [Fact]
    public async Task Events_report_cells_and_funnel_steps_become_audiences()
    {
        var (customers, marketer) = (new TestCustomers(shop), shop.As(Roles.Marketer));
        await customers.AddAsync(3, consenting: 3);
        await customers.SendAsync(Enumerable.Range(0, 3).Select(number => new
        {
            type = "track",
            @event = "Quiz Finished",
            userId = customers.GetId(number),
            timestamp = DateTimeOffset.UtcNow.AddHours(-2),
            properties = new { answer = number == 2 ? "other" : customers.City },
        }));
        await customers.OrderAsync(customers.GetId(0));
        var sent = new { purpose = "marketing", condition = $"city == \"{customers.City}\" and {Quiz} > 0" };
        await Eventually.ReadAsync(
            () => marketer.PostAsync("profiling", "/v1/audiences/preview", sent), found => (int)found["size"]! == 3);
        await using var tab = await shop.OpenAsync(Roles.Marketer, "/audiences/new");
        await tab.CheckLayoutAsync("audience-templates");

        await tab.Button("Abandoned checkout").ClickAsync();
        await tab.Page.GetByLabel("Event", new() { Exact = true }).FillAsync("Quiz Finished");
        await Expect(tab.Page.Locator("datalist option[value='Quiz Finished']")).ToHaveCountAsync(1);
        await tab.Button("Add filter").First.ClickAsync();
        var filter = tab.Figure("Filter 1");
        await filter.GetByLabel("Where").SelectOptionAsync("property");
        await filter.GetByLabel("Property", new() { Exact = true }).FillAsync("answer");
        await tab.FillAsync("Value", customers.City, filter);
        await tab.FillAsync("Name", customers.City);
        await tab.SeeAsync(customers.GetId(1), tab.Card("Live size"));
        await tab.Button("Save audience").ClickAsync();
        await tab.Link("Edit").ClickAsync();
        await Expect(filter.GetByLabel("Value", new() { Exact = true })).ToHaveValueAsync(customers.City);
        await tab.SeeAsync("1 match, and 100%");
        await tab.CheckLayoutAsync("audience-events");
        await marketer.PostAsync("profiling", $"/v1/audiences/{tab.Page.Url.Split('/')[^2]}/retire");

        var first = (await marketer.GetAsync("profiling", $"/v1/customers?city={customers.City}"))[0]!;
        var day = $"{first["lastOrderAt"]}"[..10];
        await tab.GoToAsync($"/customers?city={customers.City}&unknown=age&period=week&cohort={day}&orderedIn={day}");
        await tab.Link("Create audience").ClickAsync();
        await tab.SeeAsync("1 match, and 100%");

        await tab.GoToAsync("/sales?filter=device:mobile&filter=channel:direct");
        await tab.Card("Funnel").GetByRole(AriaRole.Link, new() { Name = "left here" }).Nth(2).ClickAsync();
        await tab.SeeAsync("filter by channel does not carry over");
        await tab.SeeAsync("Customers in the audience");
    }

    [Fact]
    public async Task An_audience_from_a_template_shows_the_products_for_its_mail()
    {
        var (customers, marketer) = (new TestCustomers(shop), shop.As(Roles.Marketer));
        await customers.AddAsync(1, consenting: 1);
        await customers.SendAsync(new
        {
            type = "track",
            @event = "Product Shared",
            userId = customers.GetId(0),
            timestamp = DateTimeOffset.UtcNow.AddHours(-2),
            properties = new { product_id = "<i>lamp" },
        });
        var sent = new { purpose = "marketing", condition = "count_events(\"Product Shared\") > 0" };
        await Eventually.ReadAsync(
            () => marketer.PostAsync("profiling", "/v1/audiences/preview", sent), found => (int)found["size"]! > 0);

        await using var tab = await shop.OpenAsync(Roles.Marketer, "/audiences/new");
        await tab.Button("Viewed but not bought").ClickAsync();
        await Expect(tab.Figure("Later event").GetByLabel("Length")).ToHaveValueAsync("90");
        await tab.Page.GetByLabel("Event", new() { Exact = true }).FillAsync("Product Shared");
        await tab.FillAsync("Name", customers.City);
        await tab.SeeAsync(customers.GetId(0), tab.Card("Live size"));
        await tab.Button("Save audience").ClickAsync();
        await tab.SeeAsync("<i>lamp", tab.Card("Products for the mail"));
        await tab.CheckLayoutAsync("audience-products");
        await marketer.PostAsync("profiling", $"/v1/audiences/{tab.Page.Url.Split('/')[^1]}/retire");
    }
}
