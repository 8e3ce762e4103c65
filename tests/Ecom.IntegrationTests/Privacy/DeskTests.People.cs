using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Api.Ingestion;
using Ecom.Hosting.Keys;
using Ecom.Import.Customers;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Migrations;
using Ecom.IntegrationTests.Connectors;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Privacy;

public sealed partial class DeskTests
{
    // Accounts are numbered. A step is an account's address, an order, or a consent on a day in March.
    private static readonly (string Kind, int? Account, string Address, int Day)[] _steps =
    [
        ("order", null, "returning", 1), ("subscribed", 1, "returning", 2), ("order", 1, "returning", 3),
        ("subscribed", 2, "family", 1), ("account", 3, "family", 1), ("order", 3, "family", 2),
        ("subscribed", 4, "first", 1), ("account", 5, "second", 1), ("order", 5, "second", 2),
        ("subscribed", 6, "back", 1), ("unsubscribed", 6, "back", 2), ("subscribed", 6, "back", 3),
        ("subscribed", 7, "away", 1), ("unsubscribed", 7, "away", 2),
        ("subscribed", 8, "erased", 1), ("order", null, "erased", 2),
        ("order", null, "visitor", 1), ("order", null, "visitor", 2),
    ];

    [Theory]
    [InlineData("events")]
    [InlineData("import")]
    [InlineData("shopify")]
    [InlineData("woocommerce")]
    public async Task People_are_the_same_by_every_way_in_and_in_any_order(string way)
    {
        string[] expected =
        [
            "returning: 1 2 true member", "family: 2 0 true member, 3 1", "first: 4 1 true member",
            "second: 4 1 true member", "back: 6 0 true member", "away: 7 0 false", "erased: ", "visitor: guest 2",
        ];
        await using VendorMock mock = way == "shopify"
            ? await VendorMock.StartAsync<ShopifyMock>()
            : await VendorMock.StartAsync<WooCommerceMock>();
        var connector = await TestConnector.CreateAsync(desk.Http, mock);
        var audience = await CreateAudienceAsync(way, "orders >= 0");
        int[] steps = [.. Enumerable.Range(0, _steps.Length)];
        int[][] orders = [steps, [.. steps.OrderDescending()], [.. steps.OrderBy(step => step * 7 % 5)]];

        await Task.WhenAll(orders.Select(async order =>
        {
            var first = VendorSamples.NewId();
            foreach (var step in order)
            {
                await SendStepAsync(way, connector, first, step);
            }

            await connector.WaitAsync();
            await desk.PostAsync(
                $"/v1/customers/{first + 4}/merge", new { sourceId = $"{first + 5}", reason = "Same" });
            await desk.CompleteAsync(desk.Client.EraseAsync(new() { CustomerId = $"{first + 8}" }));
            await SendStepAsync(way, connector, first, Array.FindLastIndex(_steps, one => one.Address == "erased"));
            await connector.WaitAsync();
            await Eventually.ReadAsync(
                () => DescribePeopleAsync(first, audience), text => text == string.Join("; ", expected));
        }));
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("derived")]
    [InlineData("marked")]
    public async Task A_guest_who_types_an_address_gets_nothing_of_its_account(string kind)
    {
        var (id, email, browser) = ($"own-{kind}", $"own-{kind}@example.org", $"other-{kind}");
        var userId = kind switch { "derived" => DerivedIds.FromEmail(email), "marked" => id, _ => null };
        var context = new { device = new { id = browser }, checkout = new { guest = kind == "marked" } };
        await AcceptAsync([Identify(id, email, 90), .. Buy(id, $"{id}-pc", $"o-{id}", null, 90)]);
        await AcceptAsync(new
        {
            @event = "Order Completed", userId, anonymousId = browser, context,
            properties = new { order_id = browser, email, products = new[] { new { product_id = "cup", price = 3 } } },
        });
        await desk.SettleAsync();
        Assert.Equal(2, await CountAsync("profiling", $"orders where customer_id = '{id}'"));
        await AcceptAsync(new { @event = "Order Updated", userId, anonymousId = browser, context });
        await AcceptAsync(new
        {
            @event = "Payment Attempted", userId, anonymousId = browser, context,
            properties = new { payment_id = browser, order_id = browser, amount = 3, email },
        });
        await desk.ExportAsync(new() { CustomerId = id }, browser);

        Assert.InRange(await CountAsync("profiling", $"sign_ins where anonymous_id = '{browser}'"), 1, 2);
        Assert.Equal(0, await CountAsync("recommendation", $"identities where anonymous_id = '{browser}'"));
        Assert.Equal(1, await CountAsync("recommendation", $"visitor_products where visitor = 'a:{browser}'"));
        Assert.Equal(0, await CountAsync("fraud", $"sightings where entity = '{browser}' and customer_id = '{id}'"));
        const string Untrusted = "(is_guest or customer_id is null)";
        Assert.Equal(1, await CountAsync("fraud", $"decisions where payment_id = '{browser}' and {Untrusted}"));
        await FailAsync(409, desk.Client.ExportAsync(new() { AnonymousId = browser }));
        Assert.Equal(0, await CountAsync("ingestion", $"identities where anonymous_id = '{browser}'"));
    }

    [Fact]
    public async Task What_an_earlier_release_stored_is_hashed_and_matched_without_counting_twice()
    {
        var repeat = new { type = "identify", userId = "old", messageId = "shop-old-1" };
        await AcceptAsync(repeat, Identify("old", "old@example.org"), Buy(null, "old-phone", "o-earlier")[0]);
        var keys = Get<EventKeyStore>("ingestion");
        await ExecuteAsync($"""
            update message_keys set message_id = 'shop-old-1' where message_id = '{keys.Hash("shop-old-1")}';
            insert into buyer_emails
            select 'old-phone', true, now(), email_hash, 'o-earlier' from customers where customer_id = 'old'
            """);
        Assert.Equal(1, await CountAsync("ingestion", "message_keys where message_id !~ '^#'"));

        await new MessageKeyConversion(Get<NpgsqlDataSource>("ingestion"), keys).ConvertAsync(default);
        await Get<EarlierGuestStore>("ingestion").AssignAsync(default);

        Assert.Equal(0, await CountAsync("ingestion", "message_keys where message_id !~ '^#'"));
        AssertAll(await desk.SendAsync(repeat), "status", "duplicate");
        await desk.SettleAsync();
        Assert.Equal(1, await CountAsync("profiling", "orders where customer_id = 'old'"));
    }

    [Fact]
    public async Task An_export_has_a_summary_one_document_per_service_and_rejected_orders_with_the_address()
    {
        var ada = new PersonRequest { Email = "ada@example.org" };
        await AcceptAsync([Identify("ada", ada.Email), .. Buy(null, "ada-pc", "o-ada", ada.Email)]);
        await desk.SendAsync(
            new { @event = "Order Refunded", userId = "ada", properties = new { order_id = "o-ada", total = 2 } },
            Buy(null, null, "o-ada-no-id", ada.Email)[0],
            new { @event = "Order Completed", anonymousId = "ada-2", properties = new { ada.Email, note = "o-ada" } });

        var export = await Eventually.ReadAsync(
            async () => JsonNode.Parse(await desk.ExportAsync(ada, "o-ada"))!,
            one => one["services"]!.AsObject().All(service => service.Value!.AsArray().Count == 1));
        var found = await SearchAsync("o-ada");
        await desk.CompleteAsync(desk.Client.EraseAsync(ada));

        Assert.Matches(@"(?s)o-ada, 12\.50 GBP, 2\.00 GBP refunded.*Result ""\w+"": 1", $"{export["summary"]}");
        Assert.Equal("ada true", found);
        Assert.Equal(2, export["services"]!["ingestion"]![0]!["rejections"]!.AsArray().Count);
        Assert.Equal(0, await CountAsync("ingestion", "rejections where payload ~ 'o-ada'"));
    }

    private async Task<string> CreateAudienceAsync(string name, string condition)
    {
        using var profiling = desk.Hosts["profiling"].CreateClient(Scopes.Admin);
        using var saved =
            await profiling.PostAsJsonAsync("/v1/audiences", new { name, purpose = "marketing", condition });
        return $"{(await saved.Content.ReadFromJsonAsync<JsonNode>())!["audience"]!["audienceId"]}";
    }

    private async Task SendStepAsync(string way, TestConnector connector, long first, int step)
    {
        var (kind, account, address, day) = _steps[step];
        var (id, email, at) = (first + account, $"{address}@{first}.example", $"{VendorSamples.Day(day)}Z");
        var (number, userId, state) = (first + 20 + step, id is null ? null : $"{id}", kind == "account" ? null : kind);
        var consent = new { state, consent_updated_at = at };
        var customer = JsonSerializer.SerializeToNode(
            new { id, email, state = "enabled", verified_email = true, email_marketing_consent = consent })!;
        using var imports = new ImportApi(desk.Hosts["ingestion"], Scopes.Admin);
        await ((way, kind) switch
        {
            ("events", "order") => desk.SendAsync(Buy(userId, $"pc-{number}", $"{number}", email, 60)[0]),
            ("import", "order") => imports.ImportAsync(
                $"Order,Date,Customer ID,Email,SKU,Quantity,Price\nA{number},{at},{id},{email},mug,1,5.00\n"),
            ("import", _) => imports.ImportAsync($"[{customer}]"),
            ("shopify", "order") => connector.SendAsync("orders/create", VendorSamples.ShopifyOrder(number)
                .With("email", email).With("buyer_accepts_marketing", true)
                .With("customer", id is null ? null : new JsonObject { ["id"] = id })),
            ("shopify", "account") => connector.SendAsync("customers/create", customer),
            ("shopify", _) => connector.SendAsync(
                "customers_email_marketing_consent/update",
                customer.With("customer_id", id).With("email_address", email)),
            ("woocommerce", "order") => connector.SendAsync("order.created", VendorSamples.WooOrder(number)
                .With("customer_id", id ?? 0).With("billing", new JsonObject { ["email"] = email })),

            // WooCommerce knows no consent, so the shop sends it.
            ("woocommerce", _) => Task.WhenAll(connector.SendAsync("customer.updated", customer), IdentifyAsync(null)),
            _ => IdentifyAsync(email),
        });

        Task IdentifyAsync(string? known)
        {
            var consents = state is null ? null : new { marketing = new { granted = state == "subscribed", at } };
            return AcceptAsync(new { type = "identify", userId, traits = new { email = known, consents } });
        }
    }

    // Lists for each address its customers, with their orders, consent and membership.
    private async Task<string> DescribePeopleAsync(long first, string audience)
    {
        const string Sql = """
            select concat_ws(' ', case when @id ~ '^[0-9]' then right(@id, 1) else 'guest' end,
                (select count(*) from orders where customer_id = @id),
                (select granted::text from consents where customer_id = @id),
                (select 'member' from list_members where list_id = @audience::uuid and customer_id = @id))
            """;

        var lines = new List<string>();
        foreach (var address in _steps.Select(step => step.Address).Distinct())
        {
            var found = await desk.PostAsync("/v1/customers/search", new { text = $"{address}@{first}.example" });
            var people = await Task.WhenAll(found.AsArray().Select(one => Get<NpgsqlDataSource>("profiling")
                .ExecuteScalarAsync<string>(Sql, new { id = $"{one!["customerId"]}", audience }, default)));
            lines.Add($"{address}: {string.Join(", ", people)}");
        }

        return string.Join("; ", lines);
    }
}
