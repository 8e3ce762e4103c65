using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.ConsoleTasks.StockedProducts;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class AdvicePageTests(DemoShop shop)
{
    [Fact]
    public async Task A_planner_accepts_all_advice_that_is_worth_it_at_once()
    {
        var products = await SellBelowCostAsync();
        await using var tab = await shop.OpenAsync(Roles.Planner, $"/prices?search={products.Supplier}");
        await Expect(tab.Row("Raise")).ToHaveCountAsync(2);
        await tab.Button("Select all").ClickAsync();
        await tab.SeeAsync("2 selected");
        await tab.CheckLayoutAsync("price-advice-selected");
        await tab.Button("Accept selected").ClickAsync();
        await tab.SubmitAsync();

        await tab.Page.GetByLabel("Changes that gain").SelectOptionAsync("any");
        await Expect(tab.Row("Raise")).ToHaveCountAsync(3);
        await Expect(tab.Row("£1.20 planned")).ToHaveCountAsync(2);
        await tab.Link(products.Names[1]).ClickAsync();
        await tab.SeeAsync("your plans", tab.Card("Price history"));
    }

    // A rise pays at any elasticity. The first product is so cheap that it gains little.
    private async Task<StockedProducts> SellBelowCostAsync()
    {
        var products = new StockedProducts(DemoShop.NewId("kiln"));
        var (importer, planner) = (shop.WithKey("importer"), shop.As(Roles.Planner));
        decimal[] prices = [0.05m, 1, 1];
        foreach (var (at, price) in prices.Index())
        {
            var product = new { name = products.Names[at], price, cost = 1.2m * price };
            await importer.PutAsync("ingestion", products.GetPath(at), product);
        }

        var batch =
            from back in Enumerable.Range(1, 56)
            let isDear = back / 7 % 2 == 1
            let lines = products.Ids.Zip(prices, (id, price) =>
                new { product_id = id, quantity = isDear ? 2 : 5, price = isDear ? 1.6m * price : price })
            select new
            {
                type = "track",
                @event = "Order Completed",
                anonymousId = DemoShop.NewId("guest"),
                timestamp = DateTime.UtcNow.AddDays(-back),
                context = new { backfill = true },
                properties = new { order_id = DemoShop.NewId("order"), products = lines },
            };
        await importer.PostAsync("ingestion", "/v1/batch", new { batch });
        await Eventually.BeTrueAsync(async () =>
        {
            await planner.PostAsync(Service, "/v1/forecast-runs");
            var advice = await planner.GetAsync(Service, $"/v1/price-advice?action=raise&search={products.Supplier}");
            return advice.AsArray().Count == 3;
        });
        return products;
    }
}
