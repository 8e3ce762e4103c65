using System.Text.Json.Nodes;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Everyday.SharedShop;

namespace Ecom.IntegrationTests.Everyday;

/// <summary>Follows a customer from a first visit into an audience, and out of the system.</summary>
[Collection(nameof(SharedShop)), Trait("Category", "Everyday")]
public sealed class CustomerTests(SharedShop shop) : IAsyncLifetime
{
    private readonly string _customer = TestShop.NewId("customer");
    private readonly string _region = TestShop.NewId("region");

    public async Task InitializeAsync()
    {
        var (browser, order, jug) = (TestShop.NewId("browser"), TestShop.NewId("order"), TestShop.NewId("jug"));
        await shop.AddProductsAsync(stock: 40, jug);
        await shop.SendAsync(
            new { @event = "Product Viewed", anonymousId = browser, properties = new { product_id = jug } },
            Identify(consents: true, browser),
            Order(order, _customer, jug, quantity: 1),
            Track("Payment Attempted", _customer, new { payment_id = order, order_id = order, amount = 10 }));
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_visit_before_the_sign_in_counts_for_an_audience_until_consent_is_withdrawn()
    {
        var condition = $"region == \"{_region}\" and orders == 1 and views == 1";
        var saved = await shop.WithKey("marketer").PostAsync(
            "profiling", "/v1/audiences", new { name = _region, purpose = "marketing", condition });
        await shop.Services.SettleAsync();
        Assert.Equal(1, (int)(await ReadAudienceAsync())["size"]!);

        await shop.SendAsync(Identify(consents: false));

        Assert.Equal(0, (int)(await ReadAudienceAsync())["size"]!);

        Task<JsonNode> ReadAudienceAsync() =>
            shop.Admin.GetAsync("profiling", $"/v1/audiences/{saved["audience"]!["audienceId"]}");
    }

    [Fact]
    public async Task An_erasure_removes_the_customer_from_every_table_and_from_Redis()
    {
        var stored = new StoredValues(shop);
        Assert.Equal(
            ["analytics", "feature_store", "fraud", "ingestion", "profiling", "recommendation", "redis"],
            (await stored.FindPlacesAsync(_customer)).Select(place => place.Split('.')[0]).Distinct().Order());

        var erasure = await shop.Admin.PostAsync(
            "ingestion", "/v1/privacy/erasures", new { customerId = _customer, reference = "Ticket 12" });

        // The request asks the services again after growing pauses.
        await Eventually.ReadAsync(
            () => shop.Admin.GetAsync("ingestion", $"/v1/privacy/requests/{erasure["id"]}"),
            request => (string?)request["state"] == "completed");
        await shop.Services.SettleAsync();

        Assert.Empty(await stored.FindPlacesAsync(_customer));
    }

    private object Identify(bool consents, string? browser = null) => new
    {
        type = "identify",
        userId = _customer,
        anonymousId = browser,
        traits = new { region = _region, consents = new[] { new { purpose = "marketing", granted = consents } } },
    };
}
