using System.Text.Json.Nodes;
using Dapper;
using Ecom.Api.Fraud;
using Ecom.Fraud;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>A new release starts on the database of an older one, which has alerts.</summary>
public sealed class UpgradeTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task Old_alerts_can_be_worked_and_list_entries_get_their_normal_form()
    {
        var database = await backends.CreateEmptyDatabaseAsync("fraud");
        OldDatabase.MigrateTo("003", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        var open = await RaiseAsync(source, "old-1", state: "open", isPublished: false);
        var dismissed = await RaiseAsync(source, "old-2", state: "dismissed", isPublished: true);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync("""
            insert into lists (name, entity, description, author, created_at)
            values ('countries', 'billing_country', '', 'ann', now());
            insert into list_entries (list, value, reason, author, added_at, expires_at)
            select 'countries', value, value, 'ann', now(), now() + days * interval '1 day'
            from (values ('GB', 1), ('UK', null), ('de', 1), ('ZZ', 1)) as typed (value, days)
            """);

        await using var fraud = await ServiceHost.StartAsync(
            app => app.AddFraud(),
            app => app.MapFraud(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            });
        using var client = fraud.CreateClient(Scopes.Fraud);

        var alerts = (await client.GetFromJsonAsync<JsonNode>("/v1/alerts"))!["items"]!.AsArray();
        Assert.Equal([open, dismissed], alerts.Select(alert => (Guid)alert!["raised"]!["alertId"]!));
        Assert.Equal([null, "false_positive"], alerts.Select(alert => (string?)alert!["outcome"]));
        await TeamQueue.UntilDeclaredAsync(backends, fraud);
        using var team = new TeamQueue();
        var queued = await Eventually.ReadAsync(() => team.ReadAsync(fraud), found => found.Count > 0);
        Assert.Equal(open, Assert.Single(queued).AlertId);

        var resolved = await client.PostAsJsonAsync(
            $"/v1/alerts/{open}/resolve", new { outcome = "confirmed_fraud", version = 1 });
        resolved.EnsureSuccessStatusCode();
        await Eventually.BeTrueAsync(async () =>
            await connection.QuerySingleAsync<int>("select count(*) from uncounted") == 0);
        Assert.Equal(
            "old-1", await connection.QuerySingleAsync<string>("select payment_id from labels where fraud"));
        Assert.Equal(
            ["DE de", "GB UK", "ZZ ZZ"],
            await connection.QueryAsync<string>(
                "select value || ' ' || reason from list_entries where list = 'countries' order by 1"));
    }

    [Fact]
    public async Task A_stored_dispute_that_was_no_fraud_is_taken_back()
    {
        var database = await backends.CreateEmptyDatabaseAsync("fraud");
        OldDatabase.MigrateTo("044", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync("""
            insert into labels (label_id, payment_id, fraud, source, reason, known_at, received_at)
            select gen_random_uuid(), id, true, source, reason, now(), now()
            from (values ('a', 'dispute', 'general'), ('b', 'dispute', 'fraudulent'), ('c', 'analyst', null),
                ('c', 'dispute', 'general')) as old (id, source, reason)
            """);

        OldDatabase.MigrateTo("045", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);

        Assert.Equal([false, true, true], await connection.QueryAsync<bool>(
            $"select distinct on (payment_id) fraud from labels order by payment_id, {LabelStore.Newest}"));
    }

    [Fact]
    public async Task A_customer_who_paid_before_rings_existed_is_linked_by_the_next_payment()
    {
        var database = await backends.CreateEmptyDatabaseAsync("fraud");
        OldDatabase.MigrateTo("008", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);
        await using var source = NpgsqlDataSource.Create(database.ConnectionString);
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync("""
            insert into decisions (
                payment_id, customer_id, device_id, amount, currency, base_amount, base_currency, vector, decision,
                score, reasons, decided_by, arrival, backfill, attempted_at, decided_at)
            select 'past-' || n, 'past-c' || n, 'past-d', 100, 'GBP', 100, 'GBP', '{}', 'Allow', 0, '[]', 'rules',
                'Bus', false, now() - interval '1 day' * n * 20, now()
            from generate_series(0, 2) as n;
            """);

        await using var fraud = await ServiceHost.StartAsync(
            app => app.AddFraud(),
            app => app.MapFraud(),
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = database.ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            });
        var decision = await fraud.Services.GetRequiredService<FraudEngine>().DecideAsync(
            FraudFixture.Payment("past-4", "past-c4", "past-d", TimeProvider.System.GetUtcNow()),
            Arrival.Request,
            CancellationToken.None);

        // The third customer paid too long ago to be linked.
        Assert.Equal(3, decision.Vector["ring_customers_with_this"]);
        Assert.Equal(2, decision.Vector["ring_new_customers_7d_with_this"]);
        Assert.Equal(3, await connection.QuerySingleAsync<int>("select customers from rings"));
        Assert.Equal(4, await connection.QuerySingleAsync<int>("select count(*)::integer from ring_customers"));
    }

    [Theory]
    [InlineData("offered", "card_shared weighted_many_share, own ")]
    [InlineData("accepted", "card_shared weighted_many_share, device_ring weighted_many_share, own ")]
    public async Task A_former_default_that_a_shop_changed_or_switched_on_becomes_its_own(string choice, string kept)
    {
        var database = await backends.CreateEmptyDatabaseAsync("fraud");
        OldDatabase.MigrateTo("000", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);
        OldDatabase.MigrateTo("061", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);
        await using var connection = new NpgsqlConnection(database.ConnectionString);
        await connection.ExecuteAsync(
            """
            insert into default_rules (state, merged, frozen) values ('offered', @choice, '{}');
            insert into rules (
                code, version, state, expression, weight, action, text, author, approver, created_at, activated_at)
            select code, 1, 'active', 'amount > 1', 0.5, 'Score', 'Text.', author, author, now(), now()
            from (values ('device_ring', 'configuration'), ('card_shared', 'analyst'), ('own', 'configuration'))
                as stored (code, author)
            """,
            new { choice });

        OldDatabase.MigrateTo("062", "fraud", typeof(FraudOptions).Assembly, database.ConnectionString);

        Assert.Equal(kept, await connection.QuerySingleAsync<string>("""
            select string_agg(concat(code, ' ', evidence_group), ', ' order by code) from rules where state = 'active'
            """));
    }

    // Writes an alert as the release before windows and cases did.
    private static async Task<Guid> RaiseAsync(
        NpgsqlDataSource source, string paymentId, string state, bool isPublished)
    {
        const string Sql = """
            insert into decisions (
                payment_id, amount, currency, base_amount, base_currency, vector, decision, score, reasons, decided_by,
                arrival, backfill, attempted_at, decided_at)
            values (
                @paymentId, 2600, 'EUR', 2208, 'GBP', '{"card_payments_1h": null, "amount": 2600.5}', 'Block', 0.97,
                '[]', 'rules-of-then', 'Bus', false, now(), now());
            insert into alerts (alert_id, payment_id, state, body, raised_at, published_at)
            values (@id, @paymentId, @state, @body, now(), case when @isPublished then now() end);
            """;

        var id = Guid.NewGuid();
        var body = $$"""
            {"alertId": "{{id}}", "paymentId": "{{paymentId}}", "customerId": "17850", "decision": "Block",
             "score": 0.97,
             "amount": {"amount": 2600, "currency": "EUR", "baseAmount": 2208, "baseCurrency": "GBP"},
             "reasons": [{"code": "card_velocity_1h", "text": "Six payments.", "value": 6, "threshold": 4}],
             "raisedAt": "2026-03-01T10:02:00+00:00", "traceId": null}
            """;
        await using var connection = await source.OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { paymentId, id, state, body, isPublished });
        return id;
    }
}
