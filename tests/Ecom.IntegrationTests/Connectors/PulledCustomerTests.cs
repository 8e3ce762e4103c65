using System.Text.Json.Nodes;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http;
using Xunit;
using static Ecom.IntegrationTests.Connectors.VendorSamples;

namespace Ecom.IntegrationTests.Connectors;

/// <summary>A pulled customer replaces the stored one.</summary>
public abstract class PulledCustomerTest<TMock>(ConnectorFixture fixture) : ConnectorTest<TMock>(fixture)
    where TMock : VendorMock, new()
{
    protected async Task StoreContactsAsync(bool stores)
    {
        var shop = (await ReadAsync("/v1/shop")).With("storeContacts", stores);
        (await Admin.PutAsJsonAsync("/v1/shop", shop)).EnsureSuccessStatusCode();
    }

    protected async Task PullNextDayAsync()
    {
        await Connector.WaitAsync();
        Advance(TimeSpan.FromHours(25));
        Assert.Null((string?)(await Connector.WaitAsync())["pull"]!["error"]);
    }

    /// <summary>Lists what is stored of a customer: contact details, keys, the city and granted purposes.</summary>
    protected async Task<string> DescribeAsync(long id)
    {
        var export = await ReadAsync($"/v1/customers/{id}/export");
        string[] fields = ["name", "email", "phone", "address"];
        string?[] parts =
        [
            .. fields.Where(field => export["contact"]?[field] is not null),
            .. export["keys"]!.AsArray().Select(key => $"{key!["kind"]}-key"),
            (string?)export["customer"]!["city"],
            .. export["consents"]!.AsArray().Where(one => (bool)one!["granted"]!).Select(one => $"{one!["purpose"]}"),
        ];
        return string.Join(' ', parts.OfType<string>());
    }
}

[Collection(nameof(ConnectorFixture))]
public sealed class ShopifyCustomerTests(ConnectorFixture fixture) : PulledCustomerTest<ShopifyMock>(fixture)
{
    private const string Everything = "name email phone address email-key phone-key Brest marketing";

    [Fact]
    public async Task What_is_gone_in_the_shop_is_gone_after_the_daily_pull_and_old_orders_do_not_bring_it_back()
    {
        var (blanked, deleted, withoutEmail, moved, same) = (Id, Id + 1, Id + 2, Id + 3, Id + 4);
        await LoadAsync(blanked, deleted, withoutEmail, moved, same);
        var consents = new { research = true };
        await Admin.PostAsJsonAsync("/v1/identify", new { userId = $"{blanked}", traits = new { consents } });

        Mock.Put("customers", BlankedCustomer(blanked, day: 2));
        Mock.Remove("customers", deleted);
        Mock.Put("customers", ShopifyCustomer(withoutEmail, day: 2).With("email", null));
        Mock.Put("customers", ShopifyCustomer(moved, day: 2).With("default_address", null));
        await PullNextDayAsync();
        var address = new JsonObject { ["name"] = "Ann Lee", ["address1"] = "1 Lane", ["city"] = "York" };
        await Connector.SendAsync("orders/updated", ShopifyOrder(blanked, day: 3).With("billing_address", address));
        await Connector.SendAsync("customers/update", ShopifyCustomer(deleted));

        Assert.Equal("", await DescribeAsync(blanked));
        Assert.Equal("", await DescribeAsync(deleted));
        Assert.Equal("name phone address phone-key Brest", await DescribeAsync(withoutEmail));
        Assert.Equal("name email phone email-key phone-key Brest marketing", await DescribeAsync(moved));
        Assert.Equal(Everything, await DescribeAsync(same));
        Assert.Equal($"{blanked}", (await ReadLogAsync("OrderPlaced", "customerId")).Single());
        Assert.Matches(
            $"^[^|]*blanked customer {blanked}[^|]*.[^|]*deleted customer {deleted}[^|]*$",
            string.Join('|', (await ReadOutcomesAsync()).Where(one => one.StartsWith('f'))));

        var back = ShopifyCustomer(blanked, day: 5);
        back["email_marketing_consent"]!.With("consent_updated_at", Fixture.Clock.Now.AddHours(1));
        Mock.Put("customers", back.With("updated_at", Fixture.Clock.Now.AddHours(1)));
        await PullNextDayAsync();
        Assert.Equal(Everything, await DescribeAsync(blanked));
        await StoreContactsAsync(false);
    }

    [Theory]
    [InlineData("plan")]
    [InlineData("plan, with a bulk export that has no errors")]
    [InlineData("scope")]
    [InlineData("short list")]
    [InlineData("stale list")]
    [InlineData("other shop")]
    [InlineData("deletion that the shop does not confirm")]
    public async Task A_pull_that_does_not_show_the_whole_customer_removes_nothing(string cause)
    {
        await LoadAsync(Id, Id + 1);
        await using var other = await VendorMock.StartAsync<ShopifyMock>();
        var blank = $$"""{"id":"gid://shopify/Customer/{{Id}}","updatedAt":"{{Day(1)}}Z"}""";
        switch (cause)
        {
            case "plan":
                Mock.Denied["firstName"] = Mock.Denied["defaultEmailAddress"] = "Only on higher plans.";
                break;
            case "plan, with a bulk export that has no errors":
                ReplaceExport(blank, afterwards: () => Mock.Denied["firstName"] = "Only on higher plans.");
                break;
            case "scope":
                Mock.Denied["customers"] = Mock.Denied["customer"] = "Access denied for customers field.";
                break;
            case "short list":
                ReplaceExport("");
                break;
            case "stale list":
                ReplaceExport(blank.Replace("2026", "2025", StringComparison.Ordinal));
                break;
            case "other shop":
                await Connector.ChangeAsync(new { other.Url, other.ApiKey, other.ApiSecret });
                break;
            default:
                await Connector.SendAsync("customers/delete", Deletion(Id));
                break;
        }

        await PullNextDayAsync();

        Assert.Equal(Everything, await DescribeAsync(Id));
        await StoreContactsAsync(false);
    }

    [Fact]
    public async Task A_deletion_by_webhook_needs_no_pulls()
    {
        await Connector.SendAsync("customers/create", ShopifyCustomer(Id));
        await Connector.SendAsync("customers/delete", Deletion(Id));

        Assert.Equal("", await DescribeAsync(Id));
    }

    [Fact]
    public async Task An_upgrade_finds_customers_who_were_deleted_before()
    {
        const string Migration = "Ecom.Ingestion.Migrations.168_earlier_shop_customers.sql";
        await LoadAsync(Id, Id + 1);
        Mock.Remove("customers", Id);
        using var script = new StreamReader(typeof(Ecom.Ingestion.Customers.MergeStore).Assembly
            .GetManifestResourceStream(Migration)!);

        await Fixture.Database.ExecuteAsync(
            $"update customers set shop_url = null, listed_at = null; {await script.ReadToEndAsync()}", null, default);
        await PullNextDayAsync();

        Assert.Equal(("", Everything), (await DescribeAsync(Id), await DescribeAsync(Id + 1)));
        await StoreContactsAsync(false);
    }

    [Fact]
    public async Task An_erased_customers_later_order_and_its_refund_count_without_the_buyer()
    {
        const string Tables = """
            select query_to_xml(format('select t::text from %I t', tablename), false, false, '')::text
            from pg_tables where schemaname = current_schema() and tablename !~ '^events.|^audit'
            """;
        var customer = 7_000_000_000 + (Id % 1_000_000);
        JsonNode Order(long id, DateTimeOffset at) => ShopifyOrder(id, quantity: 2).With("created_at", at)
            .With("updated_at", at).With("customer", ShopifyCustomer(customer)).With("email", $"e{Id}@erased.example");
        await Connector.SendAsync("orders/create", Order(Id, Fixture.Clock.Now.AddDays(-1)));
        await Connector.WaitAsync();
        await EraseAsync(customer);

        var (later, now) = (Order(Id + 1, Fixture.Clock.Now.AddMinutes(-9)), Fixture.Clock.Now);
        await Connector.SendAsync("orders/updated", Order(Id, now.AddDays(-1).AddHours(-1)).With("updated_at", now));
        await Connector.SendAsync("orders/create", later);
        await Connector.WaitAsync();
        var refunds = new JsonArray(ShopifyRefund(Id + 1).With("created_at", now));
        await Connector.SendAsync("orders/updated", later.With("updated_at", now).With("refunds", refunds));

        Assert.Matches("mug -1 -1000 0; .* mug 2 2000 0", await ReadLedgerAsync($"#{Id + 1}"));
        Assert.Equal([$"#{Id + 1}"], await ReadLogAsync("OrderPlaced", "orderId"));
        Assert.Matches("^processed The customer was erased", (await ReadOutcomesAsync())[^1]);
        var stored = await Fixture.Database.QueryAsync<string>(Tables, null, default);
        Assert.DoesNotMatch($"{customer}|erased.example", string.Concat(stored));
    }

    [Fact]
    public async Task A_later_guest_order_with_the_address_of_an_erased_account_counts_too()
    {
        await Connector.SendAsync("customers/create", ShopifyCustomer(Id));
        await Connector.WaitAsync();
        await EraseAsync(Id);

        await Connector.SendAsync("orders/create", ShopifyOrder(Id).With("customer", null)
            .With("created_at", Fixture.Clock.Now.AddMinutes(-9)).With("updated_at", Fixture.Clock.Now));

        Assert.Null(Assert.Single(await ReadLogAsync("OrderPlaced", "customerId")));
    }

    // The database dates an erasure with its own clock.
    private async Task EraseAsync(long customer)
    {
        (await Admin.PostAsync($"/v1/customers/{customer}/erase", null)).EnsureSuccessStatusCode();
        await Fixture.Database.ExecuteAsync(
            "update erased_ids set erased_at = requested_at where requested_at is not null", null, default);
        Advance(TimeSpan.FromHours(1));
    }

    private async Task LoadAsync(params long[] ids)
    {
        await StoreContactsAsync(true);
        Array.ForEach(ids, id => Mock.Put("customers", ShopifyCustomer(id)));
        await Connector.PullAsync();
        Assert.Equal(Everything, await DescribeAsync(ids[0]));
    }

    // Changes the result of the next bulk export of customers.
    private void ReplaceExport(string content, Action? afterwards = null) => Mock.InterceptQuery = (_, _) =>
    {
        if (Mock.List("bulk")[^1] is var last && $"{last["content"]}".Contains("Brest", StringComparison.Ordinal))
        {
            Mock.Put("bulk", last.With("content", content));
            afterwards?.Invoke();
        }

        return null;
    };
}

[Collection(nameof(ConnectorFixture))]
public sealed class WooCommerceCustomerTests(ConnectorFixture fixture) : PulledCustomerTest<WooCommerceMock>(fixture)
{
    [Fact]
    public async Task Erased_details_and_deleted_users_are_gone_after_the_daily_pull_but_not_after_a_failed_one()
    {
        JsonNode Customer(long id, int day, string billing) => JsonNode.Parse($$"""
            {"id":{{id}},"email":"user{{id}}@shop.example","first_name":"","last_name":"","billing":{ {{billing}} },
             "date_created_gmt":"{{Day(1)}}","date_modified_gmt":"{{Day(day)}}"}
            """)!;
        const string Billing = """ "first_name":"Ann","address_1":"1 Rue" """;
        await StoreContactsAsync(true);
        Array.ForEach([Id, Id + 1, Id + 2], id => Mock.Put("customers", Customer(id, 1, Billing)));
        await Connector.PullAsync();

        Mock.Put("customers", Customer(Id, 2, """ "first_name":"","address_1":"" """));
        Mock.Remove("customers", Id + 1);
        Mock.Intercept = http => http.Request.Query["page"] == "1" && $"{http.Request.Path}".EndsWith(
            "customers", StringComparison.Ordinal) ? Results.StatusCode(403) : null;
        await PullNextDayAsync();
        Assert.Equal("name email address email-key", await DescribeAsync(Id + 1));

        Mock.Intercept = null;
        await PullNextDayAsync();
        await Connector.SendAsync("customer.deleted", Customer(Id + 2, 1, Billing));

        Assert.Equal("email email-key", await DescribeAsync(Id));
        Assert.Equal("", await DescribeAsync(Id + 1));
        Assert.Equal("name email address email-key", await DescribeAsync(Id + 2));
        await StoreContactsAsync(false);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_orders_of_a_deleted_user_do_not_bring_them_back_as_a_guest(bool isErased)
    {
        await Connector.SendAsync("order.created", WooOrder(Id).With("customer_id", Id));
        await Connector.WaitAsync();
        if (isErased)
        {
            (await Admin.PostAsync($"/v1/customers/{Id}/erase", null)).EnsureSuccessStatusCode();
        }

        var orphan = WooOrder(Id).With("customer_id", 0).With("date_modified_gmt", Day(5));
        orphan["billing"]!["email"] = $"other{Id}@shop.example";
        await Connector.SendAsync("order.updated", orphan);

        Assert.All(await ReadLogAsync("CustomerIdentified", "customerId"), id => Assert.Equal($"{Id}", id));
        Assert.All(await ReadLogAsync("OrderChanged", "partitionKey"), id => Assert.Equal($"{Id}", id));
    }
}
