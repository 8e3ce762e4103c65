using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Import.Customers;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Connectors;

[Collection(nameof(ConnectorFixture))]
public sealed class ContactTests(ConnectorFixture fixture) : ConnectorTest<ShopifyMock>(fixture)
{
    [Theory]
    [InlineData("order pending:2", "false")]
    [InlineData("subscribed:2 pending:1", "true")]
    [InlineData("subscribed:1 not_subscribed:2", "false")]
    [InlineData("subscribed:1 unsubscribed:2 order", "false")]
    [InlineData("form:1 not_subscribed:2", "true")]
    [InlineData("form:1 unsubscribed:2 not_subscribed:3", "false")]
    [InlineData("unsubscribed:1 subscribed", "false", false)]
    [InlineData("not_subscribed subscribed:1", "true", false)]
    [InlineData("subscribed:1 not_subscribed", "false", false)]
    [InlineData("left:1 edit:2", "false")]
    [InlineData("left:1 form:2 edit:3", "true")]
    [InlineData("not_subscribed:1 edit:2", "true", false)]
    public async Task Shopifys_state_decides_in_any_order(string steps, string granted, bool isReversible = true)
    {
        foreach (var id in isReversible ? new[] { Id, Id + 1 } : [Id])
        {
            foreach (var step in id == Id ? steps.Split(' ') : Enumerable.Reverse(steps.Split(' ')))
            {
                await SendConsentAsync(id, step.Split(':'));
                await Connector.WaitAsync();
            }

            Assert.Equal(granted, $"{(await ReadAsync($"/v1/customers/{id}/export"))["consents"]![0]!["granted"]}");
        }
    }

    [Fact]
    public async Task Contact_details_need_the_setting_and_the_scope_and_a_checkout_only_fills_gaps()
    {
        var (userId, email) = ($"{Id}", $"buyer{Id}@shop.example");
        var traits = new { email, firstName = "Zoë", lastName = "O'Neil-Example" };
        var identify = new { userId, messageId = userId, timestamp = "2026-02-20T00:00:00Z", traits };
        Assert.Matches("Shop:StoreContacts", await PostAsync("/v1/identify", identify));
        await SetAsync("storeContacts", true);
        Assert.Equal("[]", await ReadContactAsync());

        Assert.DoesNotMatch("trait_not_kept", await PostAsync("/v1/identify", identify));
        await Connector.SendAsync("orders/create", VendorSamples.ShopifyOrder(Id).With(
            "billing_address", new JsonObject { ["name"] = "Other", ["address1"] = "1 Lane", ["city"] = "York" }));
        await Connector.WaitAsync();

        var contact = JsonNode.Parse(await ReadContactAsync())![0]!;
        Assert.Equal(
            $"Zoë O'Neil-Example|{email}|1 Lane, York|address",
            $"{contact["name"]}|{contact["email"]}|{contact["address"]}|{contact["typed"]!.AsArray().Single()}");
        Assert.Matches(userId, await PostAsync("/v1/customers/search", new { text = "oneil ZOE" }));
        Assert.Equal("[]", await PostAsync("/v1/customers/search", new { text = "Zoë" }, "read"));
        Assert.Matches("403", await ReadContactAsync("read"));
        Assert.Matches("ReadContacts", $"{await ReadAsync($"/v1/audit?subject=customer:{Id}")}");

        var foreign = new DataCipher(new() { HashKey = Convert.ToBase64String(new byte[32]) }, "").Encrypt("x"u8);
        await Fixture.Database.ExecuteAsync("update contact_details set value = @foreign", new { foreign }, default);
        Assert.Matches("another Privacy:HashKey", await ReadContactAsync());
        await PostAsync("/v1/identify", new { userId, timestamp = "2026-02-10T00:00:00Z", traits });
        Assert.Matches("Neil-Example", await ReadContactAsync());

        await PostAsync("/v1/identify", new { userId = $"{Id}-zh", traits = new { name = "王小明 Weiß" } });
        Assert.Matches($"{Id}-zh", await PostAsync("/v1/customers/search", new { text = "ＷＥＩＳＳ\u3000小明" }));

        await SetAsync("storeContacts", false);
        Assert.Empty(await Fixture.Database.QueryAsync<string>("select field from contact_details", null, default));

        Task<string> ReadContactAsync(string scope = "admin") =>
            PostAsync("/v1/customers/contacts", new { customerIds = new[] { userId } }, scope);
    }

    [Theory]
    [InlineData("US", "(518) 555-0108", "+15185550108", "1-518-555-0108")]
    [InlineData("CN", "+86 136 0013 6000", "13600136000", "0086 136-0013-6000")]
    [InlineData("GB", "020 7946 0958", "+44 (0)20 7946 0958", "442079460958")]
    [InlineData("RU", "8 812 555 01 43", "+7 812 555 01 43", "(812) 555-01-43")]
    public async Task A_phone_number_is_read_in_the_shops_country_and_finds_customers_stored_without_it(
        string country, string stored, string typed, string searched)
    {
        await PostAsync("/v1/identify", new { userId = $"{Id}", traits = new { phone = stored } });
        await SetAsync("country", country);
        var found = await PostAsync("/v1/customers/search", new { text = searched });
        var guest = DerivedIds.FromPhone(typed);
        await PostAsync("/v1/identify", new { userId = guest, traits = new { phone = typed } });
        await SetAsync("country", "");

        Assert.Equal($"{Id}", $"{Assert.Single(JsonNode.Parse(found)!.AsArray())!["customerId"]}");
        var identity = await Eventually.ReadAsync(
            () => ReadAsync($"/v1/customers/{guest}/identity"), one => $"{one["customerId"]}" == $"{Id}");
        Assert.Single(identity["keys"]!.AsArray());
    }

    [Theory]
    [InlineData("芳", "李", "李芳")]
    [InlineData("さくら", "山田", "山田 さくら")]
    [InlineData("민수", "김", "김 민수")]
    [InlineData("Fang", "李", "Fang 李")]
    public async Task An_east_asian_name_starts_with_the_family_name(string firstName, string lastName, string name)
    {
        await SetAsync("storeContacts", true);
        await PostAsync("/v1/identify", new { userId = $"{Id}", traits = new { firstName, lastName } });
        await Connector.SendAsync(
            "customers/create",
            VendorSamples.ShopifyCustomer(Id + 1).With("first_name", firstName).With("last_name", lastName));
        await Connector.WaitAsync();

        var found = await PostAsync("/v1/customers/contacts", new { customerIds = new[] { $"{Id}", $"{Id + 1}" } });
        await SetAsync("storeContacts", false);

        Assert.Equal([name, name], JsonNode.Parse(found)!.AsArray().Select(one => $"{one!["name"]}"));
    }

    [Fact]
    public async Task The_shipping_address_of_a_payment_is_returned_on_request_and_exported()
    {
        await SetAsync("storeContacts", true);
        var properties = new { payment_id = $"pay{Id}", amount = 9, shipping_address = "Kade 3, Amsterdam" };
        await PostAsync("/v1/track", new { @event = "Payment Attempted", userId = $"{Id}", properties });

        string[] customerIds = [$"{Id}"];
        var usual = await PostAsync("/v1/customers/contacts", new { customerIds });
        var asked = await PostAsync("/v1/customers/contacts", new { customerIds, shippingAddresses = true });
        var export = await ReadAsync($"/v1/customers/{Id}/export");
        await SetAsync("storeContacts", false);

        var hash = $"{export["events"]![0]!["body"]!["normalizedShippingAddressHash"]}";
        Assert.Equal("[]", usual);
        Assert.Equal(properties.shipping_address, $"{JsonNode.Parse(asked)![0]!["shippingAddresses"]![hash]}");
        Assert.Equal(properties.shipping_address, $"{export["contact"]!["shippingAddresses"]![hash]}");
    }

    [Fact]
    public async Task Links_come_from_the_connector_or_a_template_and_an_erasure_forgets_the_vendors_id()
    {
        await Connector.ChangeAsync(new { Mock.Url });
        await Connector.SendAsync("orders/create", VendorSamples.ShopifyOrder(Id));
        Assert.EndsWith($"/admin/orders/{Id}", await ReadLinkAsync($"orders/%23{Id}"), StringComparison.Ordinal);
        Assert.EndsWith($"/admin/customers/{Id}", await ReadLinkAsync($"customers/{Id}"), StringComparison.Ordinal);

        foreach (var wrong in new[] { "javascript:alert({id})", "https://{id}/x", "https://shop.example/orders" })
        {
            Assert.Matches("starts with https://", await SetAsync("orderUrl", wrong));
        }

        await SetAsync("orderUrl", "https://shop.example/?q={id}");
        Assert.Equal($"https://shop.example/?q=%23{Id}", await ReadLinkAsync($"orders/%23{Id}"));

        await SetAsync("orderUrl", "");
        await PostAsync($"/v1/customers/{Id}/erase", new { });
        Assert.Null(await ReadLinkAsync($"orders/%23{Id}"));

        async Task<string?> ReadLinkAsync(string path) => (string?)(await ReadAsync($"/v1/{path}/link"))["url"];
    }

    private Task SendConsentAsync(long id, string[] step)
    {
        var at = step is [_, var hour] ? $"2026-03-01T1{hour}:00:00Z" : null;
        var marketing = new { granted = step[0] == "form", at, source = "form" };
        return step[0] switch
        {
            "order" => Connector.SendAsync(
                "orders/create", VendorSamples.ShopifyOrder(id).With("buyer_accepts_marketing", true)),
            "edit" => Connector.SendAsync(
                "customers/update",
                JsonSerializer.SerializeToNode(
                    new { id, updated_at = at, email_marketing_consent = new { state = "subscribed" } })!),
            "form" or "left" =>
                PostAsync("/v1/identify", new { userId = $"{id}", traits = new { consents = new { marketing } } }),
            var state => Connector.SendAsync(
                "customers_email_marketing_consent/update",
                JsonSerializer.SerializeToNode(
                    new { customer_id = id, email_marketing_consent = new { state, consent_updated_at = at } })!),
        };
    }

    private async Task<string> SetAsync(string name, JsonNode value)
    {
        using var response = await Admin.PutAsJsonAsync("/v1/shop", (await ReadAsync("/v1/shop")).With(name, value));
        return await response.Content.ReadAsStringAsync();
    }

    private async Task<string> PostAsync(string path, object body, string scope = "admin")
    {
        using var client = Fixture.Service.CreateClient(scope);
        using var response = await client.PostAsJsonAsync(path, body);
        return await response.Content.ReadAsStringAsync();
    }
}
