using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Connectors.VendorSamples;

namespace Ecom.IntegrationTests.Connectors;

/// <summary>A connector says what its credentials cannot read, and catches up when that is allowed.</summary>
public abstract class AccessTest<TMock>(ConnectorFixture fixture) : ConnectorTest<TMock>(fixture)
    where TMock : VendorMock, new()
{
    protected Task EnterCredentialsAsync() => Connector.ChangeAsync(new { Mock.Url, Mock.ApiKey, Mock.ApiSecret });

    /// <summary>Returns a line for each subject that is denied.</summary>
    protected async Task<string> ReadDeniedAsync() => string.Join(
        '\n',
        from one in (await Connector.WaitAsync())["pull"]!["access"]!.AsArray()
        where $"{one!["state"]}" == "denied"
        select $"{one["subject"]}: {one["problem"]}");
}

[Collection(nameof(ConnectorFixture))]
public sealed class ShopifyAccessTests(ConnectorFixture fixture) : AccessTest<ShopifyMock>(fixture)
{
    [Theory]
    [InlineData("read_all_orders", "Orders older than 60 days: [^\n]*request")]
    [InlineData("read_customers", "Customers: [^\n]*the scope read_customers")]
    [InlineData("read_products", "Products: [^\n]*the scope read_products")]
    [InlineData("read_inventory", "Stock: [^\n]*the scope read_inventory")]
    [InlineData("read_locations", "Locations: [^\n]*the scope read_locations")]
    [InlineData("read_shopify_payments_disputes", "Disputes: [^\n]*the scope read_shopify_payments_disputes")]
    [InlineData("Name", "Customers' names: [^\n]*Access requests > Protected customer data[^\n]*field Name")]
    [InlineData("Email", "E-mail addresses and consent: [^\n]*field Email")]
    [InlineData("Phone", "Phone numbers: [^\n]*field Phone")]
    [InlineData("Address", "Postal addresses: [^\n]*field Address")]
    public async Task What_is_missing_is_named_and_its_history_follows_when_it_is_granted(string missing, string text)
    {
        var granted = Mock.Scopes.Remove(missing) ? Mock.Scopes : Mock.Switches;
        granted.Remove(missing);
        await StoreContactsAsync(true);
        Mock.Put("customers", ShopifyCustomer(Id));
        Mock.Put("orders", ShopifyOrder(Id));

        await EnterCredentialsAsync();
        var error = $"{(await Connector.WaitAsync())["pull"]!["error"]}";
        await Connector.PostAsync("/pull", new { from = "2026-01-01" });
        var connector = await Connector.WaitAsync();

        Assert.Matches(missing is "Email" or "Phone" or "Address" or "read_customers" ? "Load history" : "^$", error);
        Assert.Equal("connected", $"{connector["status"]}");
        Assert.Matches($"^{text}", await ReadDeniedAsync());
        Assert.DoesNotMatch("bulk|plan", connector["pull"]!["warnings"]!.ToJsonString());

        granted.Add(missing);
        Mock.Put("orders", ShopifyOrder(Id + 1));
        Advance(TimeSpan.FromMinutes(5));

        Assert.Equal("", await ReadDeniedAsync());
        Assert.Equal([$"#{Id}", $"#{Id + 1}"], await ReadLogAsync("OrderPlaced", "orderId"));
        var contact = await ReadContactAsync();
        Assert.All(["Ann Lee", "buyer", "4420", "1 Rue"], part => Assert.Matches(part, contact));
        await StoreContactsAsync(false);
    }

    [Fact]
    public async Task Without_protected_data_the_pull_stops_at_once_and_goes_on_when_it_is_switched_on()
    {
        Mock.Switches.Clear();
        Mock.Put("orders", ShopifyOrder(Id));

        await EnterCredentialsAsync();

        var stopped = await Connector.WaitAsync();
        Assert.Matches("Access requests > Protected customer data", $"{stopped["pull"]!["error"]}");
        Mock.Switches.UnionWith(["Protected customer data", "Name", "Email", "Phone", "Address"]);
        Advance(TimeSpan.FromSeconds(10));
        await Eventually.ReadAsync(() => ReadLogAsync("OrderPlaced", "orderId"), orders => orders.Count == 1);
        Assert.Matches("Access requests.*Bulk queries", $"{(await Connector.WaitAsync())["pull"]!["warnings"]}");
    }

    private async Task StoreContactsAsync(bool storeContacts) =>
        (await Admin.PutAsJsonAsync("/v1/shop", new { storeContacts })).EnsureSuccessStatusCode();

    private async Task<string> ReadContactAsync()
    {
        string[] customerIds = [$"{Id}"];
        using var response = await Admin.PostAsJsonAsync("/v1/customers/contacts", new { customerIds });
        return await response.Content.ReadAsStringAsync();
    }
}

[Collection(nameof(ConnectorFixture))]
public sealed class WooCommerceAccessTests(ConnectorFixture fixture) : AccessTest<WooCommerceMock>(fixture)
{
    [Fact]
    public async Task A_key_of_a_user_who_may_not_list_customers_is_named()
    {
        Mock.Denied.Add("customers");
        Mock.Put("orders", WooOrder(Id));

        var access = (await Connector.PullAsync())["pull"]!["access"]!.AsArray();

        Assert.Equal(
            ["Orders works", "Customers denied", "Products empty", "The shop's currency works"],
            access.Select(one => $"{one!["subject"]} {one["state"]}"));
        Assert.Matches("administrator.*cannot list", await ReadDeniedAsync());
    }

    [Fact]
    public async Task A_history_arrives_in_the_order_of_time()
    {
        Mock.Put("orders", WooOrder(Id).PlacedAt(Day(2)));
        Mock.Put("orders", WooOrder(Id + 1));

        await Connector.PullAsync();

        Assert.Equal([$"W{Id + 1}", $"W{Id}"], await ReadLogAsync("OrderPlaced", "orderId"));
    }
}

[Collection(nameof(ConnectorFixture))]
public sealed class StripeAccessTests(ConnectorFixture fixture) : AccessTest<StripeMock>(fixture)
{
    [Fact]
    public async Task Disputes_that_the_key_may_read_only_later_are_loaded_then()
    {
        Mock.Denied.Add("disputes");
        Mock.Put("charges", Charge(Id));
        Mock.Put("disputes", Dispute(Id));
        await Connector.PullAsync();
        Assert.Matches("^Disputes: [^\n]*allow it to read disputes[^\n]*$", await ReadDeniedAsync());

        Mock.Denied.Clear();
        Advance(TimeSpan.FromMinutes(5));

        Assert.Equal([$"ch_{Id}"], await ReadLogAsync("PaymentDisputed", "paymentId"));
    }
}
