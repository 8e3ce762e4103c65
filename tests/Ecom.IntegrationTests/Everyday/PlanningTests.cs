using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ConsoleTasks;
using Xunit;
using static Ecom.IntegrationTests.Everyday.SharedShop;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>Follows a product from its sales to its forecast and its reorder proposal.</summary>
[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed class PlanningTests(SharedShop shop)
{
    [Fact]
    public async Task A_steady_seller_is_forecast_and_proposed_for_reorder_when_its_stock_is_low()
    {
        var (tea, planner) = (TestShop.NewId("tea"), shop.WithKey("planner"));
        await shop.AddProductsAsync(stock: 10, tea);
        await shop.SendAsync(
            Enumerable.Range(0, 42).Select(daysAgo => Order($"{tea}-{daysAgo}", $"{tea}-cafe", tea, 5, daysAgo)));

        await planner.PostAsync("forecasting", "/v1/forecast-runs");
        await shop.Services.SettleAsync();

        var forecast = await planner.GetAsync("forecasting", $"/v1/products/{tea}/forecast");
        var proposals = await planner.GetAsync("forecasting", $"/v1/reorder-proposals?state=open&search={tea}");
        Assert.InRange((double)forecast["next28Days"]! / 28, 4, 6);
        Assert.InRange((int)Assert.Single(proposals.AsArray())!["quantity"]!, 5 * 7, 5 * 60);
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock");
        await tab.SeeAsync(tea);
    }
}
