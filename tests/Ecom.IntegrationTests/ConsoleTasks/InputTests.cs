using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Numbers and addresses as people type them.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class InputTests(DemoShop shop)
{
    [Fact]
    public async Task A_decimal_comma_is_read_and_a_doubtful_number_stops_the_form()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/products/p-0002");
        await tab.Button("New order").ClickAsync();
        await tab.FillAsync("Quantity", "2,5", tab.Dialog);
        await tab.FillAsync("Unit price", "£4.80", tab.Dialog);
        await tab.Dialog.Locator("[type=submit]").ClickAsync();

        await tab.SeeAsync("Quantity: Enter a whole number");
        await tab.SeeAsync("Unit price (GBP): Enter a number");
        await Expect(tab.Dialog.GetByLabel("Unit price")).ToHaveValueAsync("£4.80");
        await tab.FillAsync("Quantity", "17", tab.Dialog);
        await tab.FillAsync("Unit price", "4,80", tab.Dialog);
        await tab.SubmitAsync();

        var orders = await shop.As(Roles.Planner).GetAsync("forecasting", "/v1/purchasing/orders?productId=p-0002");
        var lines = orders.AsArray().SelectMany(order => order!["lines"]!.AsArray());
        Assert.Contains((17, 480), lines.Select(one => ((int)one!["quantity"]!, (int?)one["unitCost"])));
    }

    [Fact]
    public async Task A_German_reader_types_sees_and_prints_German_formats()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/products/p-0003", locale: "de-DE");
        await tab.Button("New order").ClickAsync();
        await tab.FillAsync("Quantity", "2", tab.Dialog);
        await tab.FillAsync("Unit price", "1.299,05", tab.Dialog);
        await tab.SubmitAsync();

        await tab.GoToAsync("/stock/orders?search=p-0003");
        await tab.Row("2.598,10 £").Locator("a[href^='/stock/orders/']").ClickAsync();

        var document = await tab.DownloadAsync(tab.Button("Download order"));
        Assert.Contains("GBP 2.598,10", document, StringComparison.Ordinal);
        Assert.Matches(@"<dd>\d\d\.\d\d\.\d{4}</dd>", document);
        Assert.Contains(",2598.10,", await tab.DownloadAsync(tab.Button("Download CSV")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_link_or_a_reload_asks_before_it_discards_typed_work()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/rules/large_order_from_new_customer?edit=1");
        tab.KeepsWork = true;
        await tab.FillAsync("Condition", "is_night == 1");

        await tab.Link("Payments").ClickAsync();
        await Eventually.BeTrueAsync(() => Task.FromResult(tab.Questions.Count == 1));
        await tab.Page.EvaluateAsync("setTimeout(() => location.reload())");
        await Eventually.BeTrueAsync(() => Task.FromResult(tab.Questions.Count == 2));
        await Expect(tab.Page.Locator("textarea").First).ToHaveValueAsync("is_night == 1");

        tab.KeepsWork = false;
        await tab.Link("Payments").ClickAsync();
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("Payments");
        Assert.Equal(["confirm", "beforeunload", "confirm"], tab.Questions);
    }

    [Fact]
    public async Task Escape_asks_before_it_closes_a_dialog_with_typed_work()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/suppliers");
        tab.KeepsWork = true;
        await tab.Button("New supplier").ClickAsync();
        await tab.FillAsync("Name", "Half typed", tab.Dialog);

        await tab.Dialog.Locator("input").First.PressAsync("Escape");
        await tab.Button("Cancel", tab.Dialog).ClickAsync();

        await Expect(tab.Dialog).ToHaveCountAsync(0);
        Assert.Equal(["confirm"], tab.Questions);
    }

    [Fact]
    public async Task A_number_out_of_range_is_rejected_rather_than_adjusted()
    {
        await using var tab = await shop.OpenAsync(Roles.Marketer, "/audiences/new");
        await tab.FillAsync("Name", DemoShop.NewId("Too many"));
        await tab.FillAsync("Control group", "60");
        await tab.Button("Save audience").ClickAsync();

        await tab.SeeAsync("Control group (%): Must be at most 50.");
    }

    [Theory]
    [InlineData("/stok", "Page not found")]
    [InlineData("/fraud/cases/28", "Page not found")]
    [InlineData("/fraud/rules/large_order_from_new_customer?version=99", "no such version")]
    public async Task A_mistyped_address_gets_a_message(string path, string message)
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, path);

        await tab.SeeAsync(message);
    }
}
