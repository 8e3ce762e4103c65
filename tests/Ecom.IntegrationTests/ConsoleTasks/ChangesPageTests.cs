using System.Text.RegularExpressions;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An owner goes from a change in sales to its cause, and from there to an action.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class ChangesPageTests(DemoShop shop)
{
    // These weeks lie long before the demo's history, so they have only this test's orders.
    private const string Week = "from=2019-03-04&to=2019-03-10";
    private const string Name = "Teapot <b>& lid";

    private static readonly DateTime _soldOutAt = new(2019, 3, 4, 0, 0, 0, DateTimeKind.Utc);

    [Fact]
    public async Task An_owner_learns_why_sales_changed()
    {
        await SellOutAsync();
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/today");
        await tab.SeeAsync("Net sales", tab.Card("What changed"));
        await Link(tab.Card("What changed"), "See why").ClickAsync();
        await tab.SeeAsync("Order value", tab.Card("Split"));

        await tab.GoToAsync($"/sales/changes?{Week}");
        await tab.SeeAsync("Net sales fell by £420.00 (50%) to £420.00.");
        await tab.SeeAsync("−£420.00", tab.Card("Causes"));
        await tab.SeeAsync("4 Mar 2019", tab.Card("At the same time"));
        await Expect(Link(tab.Card("Causes"), "Reorder"))
            .ToHaveAttributeAsync("href", $"/stock?search={Uri.EscapeDataString(Name)}");
        await tab.CheckLayoutAsync("changes");

        await Link(tab.Card("Causes"), $"{Name} was out of stock for about 7 days").ClickAsync();
        await Expect(tab.Page).ToHaveURLAsync(new Regex(Regex.Escape($"/sales?{Week}&filter=group")));
        await tab.WaitUntilLoadedAsync();
    }

    private static ILocator Link(ILocator within, string name) =>
        within.GetByRole(AriaRole.Link, new() { Name = name });

    private async Task SellOutAsync()
    {
        var importer = shop.WithKey("importer");
        await PutAsync("past-saucer", "Saucer", 500, _soldOutAt.AddDays(-30));
        await PutAsync("past-teapot", Name, 84, _soldOutAt.AddDays(-30));
        await PutAsync("past-teapot", Name, 0, _soldOutAt);
        var batch =
            from day in Enumerable.Range(-28, 35)
            from number in Enumerable.Range(0, day < 0 ? 6 : 3)
            let id = $"old-{day}-{number}"
            select new
            {
                type = "track",
                @event = "Order Completed",
                anonymousId = id,
                timestamp = _soldOutAt.AddDays(day + 0.5),
                properties = new { order_id = id, product_id = number < 3 ? "past-saucer" : "past-teapot", price = 20 },
            };
        await importer.PostAsync("ingestion", "/v1/batch", new { batch, context = new { backfill = true } });
        await Eventually.ReadAsync(
            () => shop.As(Roles.Viewer).GetAsync("analytics", $"/v1/changes?{Week}"),
            report => (long)report["netSales"]! == 42_000 && (long)report["change"]! == -42_000
                && report["causes"]!.AsArray().Any(cause => (string?)cause!["kind"] == "stock_out"));

        Task PutAsync(string id, string name, int stock, DateTime at) => importer.PutAsync(
            "ingestion", $"/v1/products/{id}", new { name, price = 20, stock, changed_at = at, backfill = true });
    }
}
