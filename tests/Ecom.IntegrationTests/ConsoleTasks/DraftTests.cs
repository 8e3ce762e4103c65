using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.ConsoleTasks.StockedProducts;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Typed work survives navigation and a reload.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class DraftTests(DemoShop shop)
{
    [Fact]
    public async Task Reorder_keeps_its_draft_and_says_what_has_changed_since()
    {
        var (products, colleague) = (await CreateAsync(shop), shop.As(Roles.Planner, 2));
        var proposals = await products.ListProposalsAsync(colleague);
        await using var tab = await shop.OpenAsync(Roles.Planner, $"/stock?supplier={products.Supplier}");
        await tab.Button("Select all").ClickAsync();
        await tab.SeeAsync("3 selected");
        await tab.FillAsync("Quantity of Jug", "240");
        await tab.FillAsync("Quantity of .*Pot", "60");
        await tab.Link(products.Names[1]).ClickAsync();
        await tab.SeeAsync("Net sales");
        await tab.Page.GoBackAsync();
        await tab.SeeAsync("3 selected");
        await Expect(tab.Page.GetByLabel("Quantity of Jug")).ToHaveValueAsync("240");

        await colleague.PostAsync(Service, $"/v1/reorder-proposals/{proposals[0]}/dismiss");
        await colleague.PutAsync(
            Service, $"{products.GetPath(1)}/supply", new { products.Supplier, minimumQuantity = 200 });
        await Eventually.ReadAsync(
            () => colleague.GetAsync(Service, $"/v1/reorder-proposals?state=open&search={products.Ids[1]}"),
            found => (int)found[0]!["quantity"]! == 200);
        await tab.GoToAsync(tab.Page.Url);
        await tab.SeeAsync("leaves out 1 proposal");
        await tab.SeeAsync("Now 200 proposed");
        await tab.CheckLayoutAsync("draft-reorder");

        // The confirmation also names the rows that the list hides.
        await tab.GoToAsync("/stock?search=no-such-product");
        await tab.Button("Order selected").ClickAsync();
        await tab.SeeAsync($"60 × {products.Names[2]}", tab.Dialog);
        await tab.SeeAsync($"{products.Names[1]} has changed to 200", tab.Dialog);
        await tab.SubmitAsync();

        var orders = await colleague.GetAsync(Service, $"/v1/purchasing/orders?supplier={products.Supplier}");
        var lines = orders.AsArray().SelectMany(order => order!["lines"]!.AsArray());
        Assert.Equal([60, 240], lines.Select(line => (int)line!["quantity"]!).Order());
        await WaitForDraftsAsync(tab, 0);
    }

    [Fact]
    public async Task A_new_order_is_kept_for_its_author_until_it_is_placed()
    {
        await using var tab = await shop.OpenAsync(Roles.Planner, "/products/p-0004");
        await OpenOrderAsync(tab);
        await tab.FillAsync("Quantity", "17", tab.Dialog);
        await WaitForDraftsAsync(tab, 1);

        await using var other = await shop.OpenAsync(Roles.Planner, "/products/p-0004", 2);
        await other.Page.EvaluateAsync(
            "json => { Object.assign(sessionStorage, JSON.parse(json)); }",
            await tab.Page.EvaluateAsync<string>("JSON.stringify(sessionStorage)"));
        await OpenOrderAsync(other);
        await Expect(other.Dialog.GetByLabel("Quantity")).ToHaveValueAsync("");

        await tab.GoToAsync(tab.Page.Url);
        await OpenOrderAsync(tab);
        await tab.SeeAsync("Your draft from", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("17 outstanding");
        await WaitForDraftsAsync(tab, 0);
    }

    [Fact]
    public async Task An_audience_is_kept_until_its_draft_is_discarded()
    {
        await using var tab = await shop.OpenAsync(Roles.Marketer, "/audiences/new");
        await tab.Button("Abandoned checkout").ClickAsync();
        await WaitForDraftsAsync(tab, 1);

        await tab.GoToAsync(tab.Page.Url);
        var field = tab.Page.GetByLabel("Event", new() { Exact = true });
        await Expect(field).ToHaveValueAsync("Checkout Started");
        await tab.Button("Discard draft").ClickAsync();
        await Expect(field).ToHaveCountAsync(0);
        await WaitForDraftsAsync(tab, 0);
    }

    private static async Task OpenOrderAsync(ConsoleTab tab)
    {
        await tab.Button("New order").ClickAsync();
        await Expect(tab.Dialog.Locator("form :focus")).ToHaveCountAsync(1);
        await tab.WaitUntilLoadedAsync();
    }

    private static async Task WaitForDraftsAsync(ConsoleTab tab, int count) =>
        await tab.Page.WaitForFunctionAsync("count => sessionStorage.length === count", count);
}
