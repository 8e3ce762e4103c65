using System.Collections.Concurrent;
using System.Diagnostics;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Destinations;

public sealed class DestinationTests(Backends backends) : DestinationFixture(backends)
{
    [Fact]
    public async Task Members_unsubscribes_and_erasures_flow_and_no_address_or_key_is_kept()
    {
        const string Odd = "gid://shop/\"Zoë\", 1+1";
        var spans = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener { ShouldListenTo = _ => true, ActivityStopped = spans.Enqueue };
        ActivitySource.AddActivityListener(listener);
        await AddCustomersAsync("ann", "cem", "dora", Odd);
        await IdentifyAsync(new { country = "FR" }, "silent");
        await JoinAsync("bob@mail.example", "bob");
        await JoinAsync(null, "late");
        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") == 7);
        Array.ForEach(Tools, tool => tool.AddContact("silent"));
        Array.ForEach(Vendors, tool => tool.AddContact(null, "Bob@mail.example"));
        await ConnectAsync();

        var sync = (await WaitForMembersAsync(Vendors, "ann", "bob", "cem", "dora", Odd))[0]["syncs"]![0]!;
        var unmatched = await SendAsync($"GET {Paths[Tools[0]]}/syncs/{sync["syncId"]}/unmatched");
        Assert.Equal("""1 ["late"]""", $"{sync["unmatched"]} {unmatched["items"]!.ToJsonString()}");
        Assert.Contains("Ecom: French", $"{await SendAsync("GET /v1/customers/ann/export")}", StringComparison.Ordinal);

        var at = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 90);
        Array.ForEach(Vendors, tool => tool.AddContact("late"));
        Tools[0].Find("ann")!.UpdatedAt = at.AddDays(-9);
        Tools[0].Find("ann")!.UnsubscribedAt = Tools[1].Find("bob")!.UnsubscribedAt = at;
        await IngestAsync(
            "/v1/track", new { @event = "Unsubscribed", userId = "cem", properties = new { at, source = "crm" } });
        await IngestAsync("/v1/customers/dora/erase");
        await WaitForMembersAsync(Tools, "late", Odd);
        await WaitForErasureAsync("dora", one => one["finishedAt"] is not null);
        Assert.Equal(3, await CountAsync($"""
            consents where not granted and at = '{at:O}'
                and (customer_id, source) in (('ann', 'klaviyo'), ('bob', 'brevo'), ('cem', 'crm'))
            """));
        Assert.All(Tools, tool => Assert.True(tool.Find("dora") is null && !tool.Find("silent")!.WasSent));

        await CheckBadInputAsync();
        var tables = await ReadTablesAsync(Service);
        string[] kept =
        [
            tables, await ReadTablesAsync(Intake), $"{await SendAsync("GET /v1/destinations")}",
            .. Service.Log.Entries, .. Intake.Log.Entries, .. Published.Concat(Moves).Select(message => $"{message}"),
            .. spans.SelectMany(span => span.TagObjects).Select(tag => $"{tag.Value}"),
        ];
        Assert.DoesNotMatch($"(?i)(bob|quoted|contact[0-9]+)(@|%40)mail|{Tools[0].ApiKey}", string.Join('\n', kept));
        Assert.Contains(">late<", tables, StringComparison.Ordinal);
        Assert.DoesNotContain(">dora<", tables, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_tool_that_an_admin_made_the_source_grants_but_only_a_dated_subscription_ends_a_withdrawal()
    {
        var subscribedAt = DateTimeOffset.UtcNow.AddDays(-3);
        foreach (var tool in Vendors)
        {
            foreach (var (name, granted) in new (string, bool?)[] { (tool.Kind, null), ($"left-{tool.Kind}", false) })
            {
                var consents = granted is null ? null : new { marketing = granted };
                await IdentifyAsync(new { email = $"{name}@mail.example", country = "FR", consents }, name);
                var contact = tool.AddContact(null, $"{name}@mail.example");
                (contact.SubscribedAt, contact.Lists[tool.AddList(name)]) = (subscribedAt, true);
            }
        }

        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") == 4);
        await ConnectAsync();
        await SyncNowAsync();
        Assert.Equal(0, await CountAsync("consents where granted"));
        await SendAsync($"PUT {Paths[Tools[2]]}", new { isConsentSource = true }, 400);
        using var ops = Service.CreateClient("ops");

        await Task.WhenAll(Vendors.Select(async tool =>
        {
            using var refused = await ops.PutAsJsonAsync(Paths[tool], new { isConsentSource = true });
            Assert.Matches("Only an administrator", await refused.Content.ReadAsStringAsync());
            await SendAsync($"PUT {Paths[tool]}", new { isConsentSource = true });
            await WaitForMembersAsync([tool], tool.Kind);
            tool.Find(tool.Kind)!.UnsubscribedAt = DateTimeOffset.UtcNow;
            await WaitForMembersAsync([tool]);
            tool.Find(tool.Kind)!.UnsubscribedAt = null;
        }));
        await SyncNowAsync();
        Assert.False(await IsGrantedAsync("klaviyo") || await IsGrantedAsync("brevo"));

        // Brevo's only time is that of the contact's creation.
        Array.ForEach(Vendors, tool => tool.Find(tool.Kind)!.SubscribedAt = DateTimeOffset.UtcNow);
        await SyncNowAsync();
        await WaitForMembersAsync([Tools[0]], "klaviyo");
        Assert.False(await IsGrantedAsync("brevo"));
    }

    [Fact]
    public async Task An_unsubscribe_ends_a_copied_grant_that_only_seems_later()
    {
        var traits = new { consents = new { marketing = true } };
        var context = new { import = new { copied = true } };
        await IngestAsync("/v1/identify", new { userId = "ann", traits, context });
        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") == 1);
        Tools[0].AddContact("ann").UnsubscribedAt = DateTimeOffset.UtcNow.AddDays(-2);

        await ConnectAsync();
        await SyncNowAsync();

        Assert.False(await IsGrantedAsync("ann"));
    }

    [Fact]
    public async Task An_erasure_deletes_by_address_spares_strangers_and_counts_the_contacts()
    {
        await JoinAsync("own@mail.example", "17");
        await JoinAsync("other@mail.example", "18");
        await JoinAsync(null, "19");
        await Eventually.BeTrueAsync(async () => await CountAsync("profiles") == 3);
        foreach (var tool in Vendors)
        {
            tool.AddContact("17", "stranger@mail.example");
            tool.AddContact("19", "other@mail.example");
            tool.AddContact(null, "own@mail.example");
            tool.AddContact(null, "reader@mail.example");
        }

        await ConnectAsync();
        await SyncNowAsync();
        Intake.Services.GetRequiredService<IConfiguration>()["Services:Profiling"] = $"{Service.Address}";

        Assert.Equal("1 1", await EraseAsync(new { customerId = "17" }));
        Assert.Equal("0 1", await EraseAsync(new { customerId = "19" }));
        Assert.Equal("1 0", await EraseAsync(new { email = "Reader@mail.example" }));
        Assert.All(Vendors, tool => Assert.Equal(["17", "19"], tool.Contacts.Values.Select(one => one.Name).Order()));

        async Task<string> EraseAsync(object person)
        {
            var path = $"GET /v1/privacy/requests/{(await IngestAsync("/v1/privacy/erasures", person))["id"]}";
            var tools = await Eventually.ReadAsync(
                async () => (await SendAsync(Intake, path, null, 0))["destinations"]!.AsArray(),
                all => all.Count == Tools.Length && all.All(one => one!["confirmedAt"] is not null));
            return tools.Where(one => $"{one!["name"]}" != "webhook")
                .Select(one => $"{one!["deletedContacts"]} {one["keptContacts"]}").Distinct().Single();
        }
    }

    // Ingestion's tables include the log of all messages that it has published.
    private static async Task<string> ReadTablesAsync(ServiceHost service) => string.Concat(
        await service.Services.GetRequiredService<NpgsqlDataSource>().QueryAsync<string>(
            """
            select query_to_xml(format('select * from %I', tablename), false, false, '')::text
            from pg_tables where schemaname = current_schema()
            """,
            null,
            default));

    private async Task<bool> IsGrantedAsync(string customer) =>
        (bool)(await SendAsync(Intake, $"GET /v1/customers/{customer}/export", null, 0))["consents"]![0]!["granted"]!;

    private async Task CheckBadInputAsync()
    {
        var (klaviyo, webhook, url) = (Paths[Tools[0]], Paths[Tools[2]], Tools[2].Url);
        (string Request, object Body, string Field)[] cases =
        [
            ("POST /v1/destinations", new { name = "x", kind = "fax", url }, "kind"),
            ("POST /v1/destinations", new { name = "x", kind = "brevo", url }, "apiKey"),
            ("POST /v1/destinations", new { name = "x", kind = "webhook" }, "url"),
            ("POST /v1/destinations", new { kind = "webhook", url }, "name"),
            ($"PUT {klaviyo}", new { url }, "apiKey"),
            ($"PUT {klaviyo}", new { apiKey = "two\nlines" }, "apiKey"),
            ($"PUT {klaviyo}", new { recommendedProducts = 7 }, "recommendedProducts"),
            ($"PUT {webhook}", new { keyHeader = "Host" }, "keyHeader"),
            ($"POST {webhook}/rotate", new { overlapHours = 169 }, "overlapHours"),
            ($"POST {klaviyo}/syncs", new { listId = Guid.NewGuid() }, "listId"),
        ];
        foreach (var (request, body, field) in cases)
        {
            Assert.Equal(field, Assert.Single((await SendAsync(request, body, 400))["errors"]!.AsObject()).Key);
        }

        await SendAsync($"POST {klaviyo}/rotate", null, 409);
        await SendAsync($"POST /v1/destinations/{Guid.NewGuid()}/rotate", null, 404);
        await SendAsync($"PUT {klaviyo}", new { name = "brevo" }, 409);
        Assert.True((bool)(await SendAsync($"POST {webhook}/test"))["isConnected"]!);
        Tools[0].Fault = _ => MockFault.Forbidden;
        await SendAsync($"GET {klaviyo}/lists", null, 409);
        var failing = await WaitForStateAsync(Tools[0], "failing");
        Assert.Contains("(403 permission_denied)", $"{failing["error"]}", StringComparison.Ordinal);
    }
}
