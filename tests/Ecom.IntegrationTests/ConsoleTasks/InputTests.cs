using Ecom.Hosting.Keys;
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
        await tab.CheckLayoutAsync("invalid-numbers");
        await tab.FillAsync("Quantity", "17", tab.Dialog);
        await tab.FillAsync("Unit price", "4,80", tab.Dialog);
        await tab.SubmitAsync();

        var orders = await shop.As(Roles.Planner).GetAsync("forecasting", "/v1/purchase-orders?productId=p-0002");
        Assert.Contains((17, 480), orders.AsArray().Select(one => ((int)one!["quantity"]!, (int?)one["unitCost"])));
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

    [Fact]
    public async Task A_rule_with_pounds_but_no_currency_is_rejected()
    {
        await using var tab = await shop.OpenAsync(Roles.Fraud, "/fraud/rules/large_order_from_new_customer?edit=1");
        await tab.FillAsync("Condition", "amount > 300.50");
        await tab.Button("Save draft").ClickAsync();

        await tab.SeeAsync("Add the currency: 300.50 GBP.");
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
