using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ConsoleTasks;
using Xunit;
using static Ecom.IntegrationTests.Everyday.SharedShop;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>Follows an order from ingestion to every service that counts it.</summary>
[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed class OrderTests(SharedShop shop) : IAsyncLifetime
{
    private readonly string _order = TestShop.NewId("order");
    private readonly string _buyer = TestShop.NewId("buyer");
    private readonly string _mug = TestShop.NewId("mug");

    public async Task InitializeAsync()
    {
        await shop.AddProductsAsync(stock: 40, _mug);
        await shop.SendAsync(Order(_order, _buyer, _mug, quantity: 3), Order(_order, _buyer, _mug, quantity: 3));
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_repeated_order_counts_once_in_every_service_and_its_cancellation_takes_the_sale_back()
    {
        var path = $"/v1/features/customer/{_buyer}";
        var stored = await shop.Admin.GetAsync("feature-store", $"{path}?names=customer_spend_30d");
        var fraud = await shop.Admin.GetAsync("fraud", path);
        Assert.Equal(3_000, (double)stored["features"]![0]!["value"]!);
        Assert.Equal(3_000, (double)fraud["features"]!["customer_order_amount_365d"]!);
        await AssertCountedAsync(units: 3);

        await shop.SendAsync(Track("Order Cancelled", _buyer, new { order_id = _order }));

        await AssertCountedAsync(units: 0);
    }

    [Fact]
    public async Task After_a_refund_every_service_agrees_with_a_recount_of_the_log()
    {
        var products = new[] { new { product_id = _mug, quantity = 1 } };
        await shop.SendAsync(Track("Order Refunded", _buyer, new { order_id = _order, products }));

        Assert.Equal(2_000, await ReadSalesAsync());
        await shop.Services.AssertRecountAsync();
    }

    [Fact]
    public async Task The_console_finds_the_order_and_tells_its_story()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, $"/search?q={_order}");

        await tab.Page.Locator("main a", new() { HasText = $"Open order {_order}" }).ClickAsync();

        await tab.SeeAsync("was placed for £30.00", tab.Card("Story"));
    }

    private async Task AssertCountedAsync(int units)
    {
        var (api, amount) = (shop.Admin, units * 1_000);
        var profile = await api.GetAsync("profiling", $"/v1/customers/{_buyer}/profile");
        var stock = await api.GetAsync("forecasting", $"/v1/products/{_mug}/stock");
        var visitor = await api.GetAsync("recommendation", $"/v1/customers/{_buyer}/export");

        Assert.Equal(amount, await ReadSalesAsync());
        Assert.Equal(amount, (int)profile["spent"]!);
        Assert.Equal(40 - units, (int)stock["stock"]!);
        Assert.Equal(units == 0, (bool)Assert.Single(visitor["orders"]!.AsArray())!["cancelled"]!);
    }

    private async Task<double> ReadSalesAsync()
    {
        var stats = await shop.Admin.GetAsync("analytics", $"/v1/stats?metrics=net_sales&filter=product:{_mug}");
        return (double)stats["totals"]!["net_sales"]!;
    }
}
