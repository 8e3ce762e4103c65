using System.Text.Json;
using Dapper;
using Ecom.Import.Customers;
using Ecom.Ingestion.Privacy;
using Ecom.Shops.Privacy;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>One person with several ids and keys.</summary>
public sealed class IdentityTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>, IAsyncLifetime
{
    private static readonly DateTimeOffset _past = DateTimeOffset.UtcNow.AddDays(-10);

    private readonly string _id = Guid.NewGuid().ToString("N");
    private PausedJob _job = null!;

    private string Email => $"{_id}@example.com";

    private string Guest => DerivedIds.FromEmail(Email)!;

    private string Stripe => $"cus_{_id}";

    public async Task InitializeAsync() => _job = await PausedJob.BeginAsync(ingestion.Service, "match-customers");

    public Task DisposeAsync() => _job.EndAsync();

    [Theory]
    [InlineData(false, "44 7700 900101")]
    [InlineData(true, "44 7700 900102")]
    public async Task Imported_history_meets_the_account_in_either_order(bool accountFirst, string phone)
    {
        string[] derived = [Stripe, Guest, DerivedIds.FromPhone($"00{phone}")!];
        object[] events = [.. derived.Select(Order), Identify(_id, Email.ToUpperInvariant(), $"+{phone}", Stripe)];
        foreach (var one in accountFirst ? events.Reverse() : events)
        {
            await SendAsync(one);
        }

        await SendAsync(new { @event = "Order Refunded", userId = Guest, properties = new { order_id = Guest } });

        var export = await ingestion.GetAsync($"/v1/customers/{Stripe}/export", "admin");
        Assert.Equal(_id, export.GetProperty("customerId").GetString());
        Assert.Equal(
            derived.Select(Keyed).Order(), export.GetProperty("mergedIds").Deserialize<string[]>()!.Order());
        Assert.Equal(["email", "payment", "phone"], Column(export.GetProperty("keys"), "kind"));
        Assert.Equal(
            ["OrderPlaced", "OrderPlaced", "OrderPlaced", "OrderRefunded"],
            Column(export.GetProperty("events"), "kind").Where(kind => kind != "CustomerIdentified"));
        foreach (var text in derived.Append(Email).Append(phone))
        {
            Assert.Equal([_id], Column((await PostAsync("/v1/customers/search", new { text })).Body, "customerId"));
        }
    }

    [Theory]
    [InlineData("identity")]
    [InlineData("search")]
    public async Task A_customer_is_found_while_they_are_being_merged(string request)
    {
        await SendAsync(Identify(_id));
        var database = ingestion.Service.Services.GetRequiredService<NpgsqlDataSource>();
        await using var merge = await database.OpenConnectionAsync();
        await merge.ExecuteAsync("begin; lock table customers");

        var found = request == "identity"
            ? ingestion.GetAsync($"/v1/customers/{_id}/identity", "admin")
            : SearchAsync();
        await BlockedSessions.WaitAsync(merge);
        await merge.ExecuteAsync(
            """
            update customers set customer_id = @id || '-account' where customer_id = @id;
            update events set customer_id = @id || '-account' where customer_id = @id;
            commit
            """,
            new { id = _id });

        Assert.Equal(_id, (await found).GetProperty("customerId").GetString());

        async Task<JsonElement> SearchAsync() => Assert.Single(
            (await PostAsync("/v1/privacy/search", new { text = _id })).Body.GetProperty("people").EnumerateArray());
    }

    [Fact]
    public async Task Customers_stored_by_an_earlier_release_are_matched()
    {
        var database = await ingestion.CreateDatabaseAsync();
        await using (var before = await ingestion.StartOnAsync(database, null, ("Ingestion:MatchDelay", "01:00:00")))
        {
            var payer = new PersonFacts("cus_1", _past, "stripe", new() { ["email"] = Email });
            object[] batch =
            [
                Identify("cus_1042", $"2{Email}"), Identify("cus_1043", $"2{Email}"),
                JsonElement.Parse(payer.ToEvent(new(TimeSpan.Zero), _past).Json.Span),
                Identify(Guest, Email), Identify(_id, Email), Order(Stripe),
            ];
            await IngestionFixture.SendAsync(before, "/v1/batch", JsonSerializer.Serialize(new { batch }));
        }

        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.ExecuteAsync("""
            drop table added_addresses, customer_keys, pending_matches, shared_keys;
            alter table customers drop column is_account;
            insert into pending_conversions values ('own-keys');
            delete from schema_migrations where scriptname like '%_customer_keys.sql'
            """);
        await using var after = await ingestion.StartOnAsync(database, null, ("Ingestion:MatchDelay", "00:00:00"));
        await IngestionFixture.SendAsync(after, "/v1/identify", JsonSerializer.Serialize(Identify(_id, pay: Stripe)));

        await Eventually.ReadAsync(
            () => IngestionFixture.GetAsync(after, $"/v1/customers/{_id}/identity", "admin"),
            identity => identity.GetProperty("mergedIds").GetArrayLength() == 3);
        var account = await IngestionFixture.GetAsync(after, "/v1/customers/cus_1043/export", "admin");
        Assert.Empty(account.GetProperty("mergedIds").EnumerateArray());
    }

    [Fact]
    public async Task Two_accounts_are_merged_only_on_request_and_a_withdrawal_survives()
    {
        var (second, third) = ($"{_id}-2", $"{_id}-3");
        await SendAsync(
            Identify(_id, Email), Identify(second, Email), Order(Guest),
            Consent(_id, false, 0), Consent(third, true, 1));
        await AssertSeparateAsync(_id, second, Guest);

        Assert.Equal(403, await MergeAsync(_id, second, "ingest"));
        Assert.Equal((400, 404), (await MergeAsync(_id, _id), await MergeAsync("nobody", _id)));
        Assert.Equal((200, 200), (await MergeAsync(_id, second), await MergeAsync(_id, third)));
        Assert.Equal(200, await MergeAsync(third, _id));
        await SendAsync(Consent(third, true, 1));

        var export = await ingestion.GetAsync($"/v1/customers/{Guest}/export", "admin");
        Assert.Equal([_id, Keyed(Guest), second], export.GetProperty("mergedIds").Deserialize<string[]>()!);
        Assert.False(export.GetProperty("consents")[0].GetProperty("granted").GetBoolean());
        var audit = await ingestion.GetAsync($"/v1/audit?subject=customer:{second}", "admin");
        Assert.Equal(["Ticket 1", "Ticket 1"], Column(audit, "reason"));
        Assert.DoesNotContain(_id, audit.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Placeholders_and_keys_of_several_buyers_join_nobody()
    {
        const string Phone = "+44 20 7946 0321";
        var (ann, bob) = (DerivedIds.FromEmail($"ann{Email}")!, DerivedIds.FromEmail($"bob{Email}")!);
        await SendAsync(
        [
            Identify(Stripe, "noemail@shop.com", "999-999-9999", "null"),
            Identify($"{_id}-2", "noemail@shop.com", "999-999-9999", "null"),
            Identify(ann, phone: Phone), Identify(bob, phone: Phone), Order(DerivedIds.FromPhone(Phone)!),
            .. Enumerable.Range(0, 4).Select(buyer => Identify(Guest, Email, $"+44 7700 90020{buyer}")),
            Identify(_id, Email),
        ]);

        await AssertSeparateAsync(Stripe, ann, bob, DerivedIds.FromPhone(Phone)!, Guest);
    }

    [Fact]
    public async Task An_address_that_turns_out_to_be_shared_stops_adding_to_its_first_account()
    {
        await SendAsync(Identify(Guest, Email), Identify(_id, Email));
        await SendAsync(Identify($"{_id}-2", Email), Identify($"{_id}-3", Email));

        await SendAsync(Order(Guest));

        Assert.Equal(
            [$"shared-{Keyed(Guest)}"],
            await ingestion.ColumnAsync($"select customer_id from events where subject = '{Guest}'"));
    }

    [Fact]
    public async Task An_erased_person_does_not_return_under_any_id()
    {
        const string Phone = "+44 7700 900301";
        var (other, imported) = ($"{Stripe}2", $"{_id}-2");
        await SendAsync(Identify(_id, Email, Phone, Stripe));
        await PostAsync("/v1/track", Order(Stripe));

        await PostAsync($"/v1/customers/{Guest}/erase", new { });
        await SendAsync(Order(other));
        object[] batch =
        [
            Order(_id), Order(Guest), Identify(Stripe), Order(DerivedIds.FromPhone(Phone)!), Identify(other, Email),
            Order(imported), Identify(imported, Email),
        ];
        var again = await PostAsync("/v1/batch", new { batch });
        await MatchAsync();

        Assert.All(Column(again.Body.GetProperty("results"), "reason"), reason => Assert.Equal("erased", reason));
        var ids = $"{_id}|{Guest}|{Keyed(Guest)}";
        foreach (var table in new[] { "events", "customers", "customer_keys", "merged_customers" })
        {
            Assert.Empty(await ingestion.ColumnAsync($"select t::text from {table} t where t::text ~ '{ids}'"));
        }
    }

    [Fact]
    public async Task A_new_account_of_an_erased_person_survives_an_import_of_their_old_history()
    {
        await SendAsync(Identify(_id, Email));
        await PostAsync($"/v1/customers/{_id}/erase", new { });
        await SendAsync(new { type = "identify", userId = $"{_id}-2", traits = new { email = Email } });

        Assert.Equal(404, await MergeAsync(Guest, $"{_id}-2"));
        Assert.Equal(422, (await PostAsync("/v1/track", Order(Guest))).Status);
        await MatchAsync();

        await AssertSeparateAsync($"{_id}-2");
    }

    [Theory]
    [InlineData(null, null, 422)]
    [InlineData(1, -1000, 422)]
    [InlineData(1, 1, 202)]
    [InlineData(1, null, 202)]
    public async Task A_customer_list_brings_back_only_a_newer_account(int? updated, int? created, int status)
    {
        await SendAsync(Identify(Guest, Email));
        await PostAsync($"/v1/customers/{Guest}/erase", new { });
        var now = DateTimeOffset.UtcNow;
        var row = new PersonFacts(
            _id, updated is null ? default : now.AddSeconds(updated.Value), "list", new() { ["email"] = Email });
        if (created is not null)
        {
            row.Fields["registered"] = $"{now.AddSeconds(created.Value):O}";
        }

        var json = JsonSerializer.Deserialize<JsonElement>(row.ToEvent(new(TimeSpan.Zero), now).Json.Span);

        Assert.Equal(status, (await PostAsync("/v1/identify", json)).Status);
    }

    [Fact]
    public async Task Accounts_whose_ids_look_like_those_of_Stripe_are_accounts()
    {
        await SendAsync(Identify("cus_1042", Email), Identify("cus_1", Email, pay: "cus_1"), Order(Guest));
        await SendAsync(Identify("cus_1043", Email));

        await AssertSeparateAsync("cus_1043");
        var identity = await ingestion.GetAsync("/v1/customers/cus_1042/identity", "admin");
        Assert.Equal([Keyed(Guest), "cus_1"], identity.GetProperty("mergedIds").Deserialize<string[]>()!);
        Assert.True(identity.GetProperty("hasAccount").GetBoolean());
    }

    private static object Identify(string userId, string? email = null, string? phone = null, string? pay = null) =>
        new { type = "identify", userId, timestamp = _past, traits = new { email, phone, payment_customer_id = pay } };

    private static object Consent(string userId, bool granted, int day) => new
    {
        type = "identify",
        userId,
        traits = new { consents = new[] { new { purpose = "marketing", granted, at = _past.AddDays(day) } } },
    };

    private static object Order(string userId) => new
    {
        @event = "Order Completed",
        userId,
        properties = new { order_id = userId, products = new[] { new { product_id = "mug", price = 5 } } },
    };

    private static IEnumerable<string?> Column(JsonElement rows, string name) =>
        rows.EnumerateArray().Select(row => row.GetProperty(name).GetString());

    private string Keyed(string id) => BuyerIds.IsDigest(id)
        ? BuyerIds.FromDigest(ingestion.Service.Services.GetRequiredService<PersonalData>(), id)
        : id;

    private async Task AssertSeparateAsync(params string[] ids)
    {
        foreach (var id in ids)
        {
            var identity = await ingestion.GetAsync($"/v1/customers/{id}/identity", "admin");
            Assert.Empty(identity.GetProperty("mergedIds").EnumerateArray());
        }
    }

    private async Task<int> MergeAsync(string sourceId, string target, string scope = "admin") =>
        (await PostAsync($"/v1/customers/{target}/merge", new { sourceId, reason = "Ticket 1" }, scope)).Status;

    private Task<Reply> PostAsync(string path, object body, string scope = "admin") =>
        ingestion.SendAsync(path, JsonSerializer.Serialize(body), scope);

    private async Task SendAsync(params object[] batch)
    {
        var reply = await PostAsync("/v1/batch", new { batch });
        Assert.True(reply.Body.GetProperty("rejected").GetInt32() == 0, reply.Body.GetRawText());
        await MatchAsync();
    }

    private async Task MatchAsync()
    {
        await ingestion.ColumnAsync("update pending_matches set added_at = 'epoch' returning customer_id");
        await ingestion.Service.Services.GetRequiredService<PendingMatchStore>().MatchNextAsync(default);
    }
}
