using Ecom.Storage.Postgres;
using Ecom.Testing.Recordings;
using Xunit;

namespace Ecom.IntegrationTests.Connectors;

/// <summary>Loads the second recorded shop, whose SKUs WordPress reformats and whose refunds include fees.</summary>
public sealed class WooCommerceFeeShopTests(ConnectorFixture fixture)
    : ConnectorTest<WooCommerceMock>(fixture), IClassFixture<ConnectorFixture>
{
    [Fact]
    public async Task Every_day_equals_the_report_and_the_cart_names_the_ordered_products()
    {
        Mock.PutFeeShop();
        await Connector.PullAsync();
        var batch = WooCommerceRecording.Read("fee-cart").Select(item => new
        {
            type = "track",
            @event = "Product Added",
            anonymousId = "visitor",
            properties = new { product_id = $"{item["sku"]}", variant_id = $"woocommerce-{item["id"]}" },
        });
        (await Admin.PostAsJsonAsync("/v1/batch", new { batch })).EnsureSuccessStatusCode();

        var ledger = await WooCommerceShopTests.ReadLedgerAsync(Admin, Mock);
        WooCommerceShopTests.AssertDays("fee-report", ledger);
        var ordered = ledger.Where(one => one is { At: { Month: 2, Day: 2 }, ProductId: not null })
            .Select(one => one.ProductId!).ToList();
        var added = await Fixture.Database.QueryAsync<string>(
            "select body::json ->> 'productId' from events where kind = 'ProductAdded'", null, default);
        Assert.Equal(["14", "15", "POSTER-30x40", "R&D-1", "TEE - RED"], ordered.Order());
        Assert.Equal(ordered.Order(), added.Order());
    }
}
