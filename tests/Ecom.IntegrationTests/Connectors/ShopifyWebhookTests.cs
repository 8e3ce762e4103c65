using System.Net;
using System.Text.Json.Nodes;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Migrations;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Ecom.IntegrationTests.Connectors.VendorSamples;

namespace Ecom.IntegrationTests.Connectors;

[Collection(nameof(ConnectorFixture))]
public sealed class ShopifyWebhookTests(ConnectorFixture fixture) : ConnectorTest<ShopifyMock>(fixture)
{
    [Fact]
    public async Task An_order_ends_in_its_newest_version_despite_repeats_replays_and_an_early_refund()
    {
        await Connector.SendAsync("refunds/create", ShopifyRefund(Id));
        Assert.Matches("^waiting", Assert.Single(await ReadOutcomesAsync()));

        await Connector.SendAsync("orders/updated", ShopifyOrder(Id, quantity: 5, day: 2));
        await Connector.SendAsync("orders/create", ShopifyOrder(Id, quantity: 4));
        var repeat = await Connector.SendAsync(Mock.CreateWebhook("orders/create", ShopifyOrder(Id, quantity: 4)));

        var order = await ReadOrderAsync($"#{Id}");
        Assert.Equal((5_000, 1_000), ((int)order["total"]!["amount"]!, (int)order["refunded"]!));
        Assert.Equal((HttpStatusCode.OK, """{"status":"duplicate"}"""), repeat);
        Assert.Equal(["processed", "processed", "processed"], await ReadOutcomesAsync());

        await Connector.SendAsync("orders/delete", Deletion(Id));
        Assert.Equal("cancelled", (string?)(await ReadOrderAsync($"#{Id}"))["status"]);
    }

    [Fact]
    public async Task Another_store_s_order_with_a_known_number_fails_with_its_refund_and_nothing_open_expires()
    {
        await Connector.SendAsync("orders/create", ShopifyOrder(Id, quantity: 4));
        await Connector.SendAsync("orders/create", ShopifyOrder(Id + 10, day: 9)
            .With("name", $"#{Id}").With("created_at", $"{Day(9)}Z"));
        await Connector.SendAsync("refunds/create", ShopifyRefund(Id + 10));
        await Connector.SendAsync("refunds/create", ShopifyRefund(Id + 20));
        await Connector.WaitAsync();

        await Fixture.Service.Services.GetRequiredService<DeliveryLogStore>()
            .PruneAsync(Fixture.Clock.Now.AddYears(1), default);

        var order = await ReadOrderAsync($"#{Id}");
        Assert.Equal((4_000, 0), ((int)order["total"]!["amount"]!, (int)order["refunded"]!));
        Assert.Matches("^(failed .*another order.*\n){2}waiting", string.Join('\n', await ReadOutcomesAsync()));
        Assert.Equal(1, (int)(await Connector.PostAsync("/deliveries/dismiss?waiting=true"))["deliveries"]!);
    }

    [Fact]
    public async Task A_wrong_signature_is_rejected_and_reported_until_a_valid_webhook_arrives()
    {
        var valid = Mock.CreateWebhook("orders/create", ShopifyOrder(Id));

        Assert.Equal(HttpStatusCode.Unauthorized, (await Connector.SendAsync(valid with { Body = "{}" })).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await Connector.SendAsync(valid with { Headers = [] })).Status);
        Assert.Equal(
            HttpStatusCode.RequestEntityTooLarge,
            (await Connector.SendAsync(valid with { Body = new string(' ', 4_200_000) })).Status);

        Assert.Empty(await ReadOutcomesAsync());
        Assert.Matches("signing secret", (string?)(await Connector.GetAsync())["webhooks"]!["error"]);
        Advance(TimeSpan.FromSeconds(1));
        var withoutPrefix = valid.Headers.ToDictionary(header => header.Key[2..], header => header.Value);
        await Connector.SendAsync(valid with { Headers = withoutPrefix });
        Assert.Equal("connected", (string?)(await Connector.WaitAsync())["status"]);
    }

    [Fact]
    public async Task Unusable_content_is_acknowledged_and_explained_and_does_not_stop_the_next_order()
    {
        var sample = Mock.CreateWebhook("products/create", ShopifyProduct(Id));
        sample.Headers["X-Shopify-Test"] = "true";
        await Connector.ChangeAsync(new { paused = true });
        await Connector.SendAsync(sample);
        await Connector.SendAsync("orders/create", ShopifyOrder(Id + 1).With("test", true));
        await Connector.SendAsync("themes/publish", Deletion(1));
        await Connector.SendAsync("orders/create", new JsonArray());
        await Connector.SendAsync("orders/create", ShopifyOrder(Id + 2).With("created_at", "some\0day"));
        await Connector.SendAsync("customers/redact", ShopifyOrder(Id));
        await Connector.SendAsync("orders/create", ShopifyOrder(Id));
        Assert.Equal(4, (int)(await Connector.GetAsync())["pending"]!);
        await Connector.ChangeAsync(new { paused = false });

        Assert.Matches(
            "^skipped This is a test.*\nskipped .*test.*\nskipped This topic is not used.*\nfailed .*not a JSON object"
            + ".*\nfailed .*cannot be read.*\nfailed .*does not match its topic.\nprocessed$",
            string.Join('\n', await ReadOutcomesAsync()));
        Assert.Equal([$"#{Id}"], await ReadLogAsync("OrderPlaced", "orderId"));
        Assert.Equal(3, (int)(await Connector.PostAsync("/deliveries/dismiss"))["deliveries"]!);
    }

    [Fact]
    public async Task A_skipped_order_counts_after_a_change_of_the_settings_and_a_retry()
    {
        await Connector.ChangeAsync(new { cashOnDelivery = false });
        await Connector.SendAsync("orders/create", ShopifyOrder(Id).With("financial_status", "pending")
            .With("payment_gateway_names", new JsonArray("Cash on Delivery (COD)")));
        Assert.Empty(await ReadLogAsync("OrderPlaced", "orderId"));

        await Connector.ChangeAsync(new { cashOnDelivery = true });
        await Connector.PostAsync("/deliveries/retry");

        var order = await ReadOrderAsync($"#{Id}");
        Assert.Null(order["cancelledAt"]);
        Assert.Equal(1_000, (int)order["total"]!["amount"]!);
    }

    [Fact]
    public async Task Stock_is_the_sum_of_the_newest_levels_even_if_they_precede_the_product()
    {
        await Connector.SendAsync("inventory_levels/update", ShopifyLevel(Id, location: 1, units: 3, day: 4));
        await Connector.SendAsync("products/create", ShopifyProduct(Id));
        await Connector.SendAsync("inventory_levels/update", ShopifyLevel(Id, location: 1, units: 8, day: 2));
        await Connector.SendAsync("locations/update", new JsonObject { ["id"] = 1, ["name"] = "Leeds" });
        await Connector.SendAsync("inventory_levels/update", ShopifyLevel(Id, location: 2, units: -2, day: 3));

        var product = await ReadAsync($"/v1/products/s{Id}");
        Assert.Equal((1, 3), ((int)product["stock"]!, (int)product["stockByLocation"]!["Leeds"]!));
    }

    [Fact]
    public async Task A_product_goes_off_sale_when_it_is_deleted_but_not_when_its_copy_is()
    {
        await Connector.SendAsync("products/create", ShopifyProduct(Id));
        await Connector.SendAsync("products/update", ShopifyProduct(Id, day: 3));
        await Connector.SendAsync("products/update", ShopifyProduct(Id, day: 2, sku: $"old{Id}"));
        await Connector.SendAsync("products/create", ShopifyProduct(Id + 10, 4, $"s{Id}").With("status", "draft"));
        await Connector.SendAsync("products/delete", Deletion(Id + 10));
        await Connector.SendAsync("products/delete", Deletion(Id + 20));
        await Connector.SendAsync("products/create", ShopifyProduct(Id + 20));

        Assert.True((bool)(await ReadAsync($"/v1/products/s{Id}"))["active"]!);
        Assert.False((bool)(await ReadAsync($"/v1/products/s{Id + 20}"))["active"]!);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_variant_keeps_its_id_through_a_new_name_and_sku(bool isFromEarlierRelease)
    {
        const string Earlier = """
            delete from connector_objects where connector_id = @connector and key like 'variant:%';
            update connector_objects set value = case when key like 'seller:%' then '"' || @Id || '"'
                else (value::jsonb - 'Variants')::text end
            where connector_id = @connector and key ~ '^(seller|product):'
            """;
        var (first, order) = ($"Shirt{Id} - M", ShopifyOrder(Id, quantity: 2));
        await Connector.SendAsync("products/create", ShopifyProduct(Id, sku: "").With("title", $"Shirt{Id}"));
        await Connector.WaitAsync();
        await Fixture.Database.ExecuteAsync(
            Earlier, new { Id, connector = isFromEarlierRelease ? Connector.Id : "" }, default);
        await Fixture.Service.Services.GetRequiredKeyedService<IConversion>(VariantConversion.Name)
            .ConvertAsync(default);

        await Connector.SendAsync("products/update", ShopifyProduct(Id, 2, sku: "").With("title", "Linen Shirt"));
        await Connector.SendAsync("products/update", ShopifyProduct(Id, 3).With("title", "Linen Shirt"));
        order["line_items"]![0]!["variant_id"] = Id + 1;
        await Connector.SendAsync("orders/create", order.With("refunds", new JsonArray(ShopifyRefund(Id))));

        var product = await ReadAsync($"/v1/products/{first}");
        Assert.Equal("Linen Shirt - M true", $"{product["name"]} {product["active"]}");
        Assert.Equal($"1 {first} 2 2000 0; 3 {first} -1 -1000 0", await ReadLedgerAsync($"#{Id}"));
        await TrackAsync("Product Viewed", new { product_id = $"s{Id}" });
        await TrackAsync("Product Viewed", new { product_id = "Leinenhemd", variant_id = $"{Id + 1}" });
        Assert.Equal([first, first], await Fixture.Database.QueryAsync<string>(
            "select subject from events where anonymous_id = @id", new { id = $"browser-{Id}" }, default));
    }

    [Fact]
    public async Task Two_variants_with_one_sku_keep_their_own_stock()
    {
        var product = ShopifyProduct(Id);
        product["variants"]!.AsArray().Add(product["variants"]![0]!.DeepClone().With("id", Id + 3).With("title", "L")
            .With("inventory_item_id", Id + 4).With("inventory_quantity", 2));

        await Connector.SendAsync("products/create", product);

        Assert.Equal(9, (int)(await ReadAsync($"/v1/products/s{Id}"))["stock"]!);
        Assert.Equal(2, (int)(await ReadAsync($"/v1/products/s{Id}-{Id + 3}"))["stock"]!);
        Assert.Matches("Another variant has the SKU", Assert.Single(await ReadOutcomesAsync()));
    }

    [Fact]
    public async Task The_pixel_gives_a_recent_order_its_browser_without_joining_it_with_the_customer()
    {
        var now = Fixture.Clock.Now;
        await TrackAsync("Checkout Completed", new { shopify_order = $"Order/{Id}" });
        await TrackAsync("Checkout Completed", new { shopify_order = $"Order/{Id + 1}" });
        await Connector.SendAsync("orders/create", ShopifyOrder(Id + 1));
        await Connector.SendAsync("orders/create", ShopifyOrder(Id).With("created_at", now));
        await Eventually.ReadAsync(() => ReadOrderAsync($"#{Id}"), order => order["anonymousId"] is not null);

        await Connector.SendAsync("orders/updated", ShopifyOrder(Id, 2, day: 2).With("created_at", now));

        Assert.Equal($"browser-{Id}", (string?)(await ReadOrderAsync($"#{Id}"))["anonymousId"]);
        Assert.Null((await ReadOrderAsync($"#{Id + 1}"))["anonymousId"]);
        Assert.Empty(await Fixture.Database.QueryAsync<string>(
            "select customer_id from identities where anonymous_id = @id", new { id = $"browser-{Id}" }, default));
    }

    private async Task TrackAsync(string @event, object properties) =>
        (await Admin.PostAsJsonAsync("/v1/track", new { @event, anonymousId = $"browser-{Id}", properties }))
        .EnsureSuccessStatusCode();
}
