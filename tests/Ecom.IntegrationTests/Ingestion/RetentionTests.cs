using Dapper;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Retention;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Storage.Jobs;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>
/// Data past its retention period is deleted, newer data stays, and the responses match the documentation.
/// </summary>
public sealed class RetentionTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    private static readonly DateTimeOffset _start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Only_log_days_past_the_retention_period_are_dropped()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.SendAsync("first day");
        clock.Now = _start.AddDays(5);
        await alone.SendAsync("sixth day");

        clock.Now = _start.AddDays(400);
        await alone.PruneAsync();
        Assert.Equal(["first day", "sixth day"], await alone.ReadAsync<string>("select message_id from events"));

        clock.Now = _start.AddDays(401);
        await alone.PruneAsync();
        Assert.Equal(["sixth day"], await alone.ReadAsync<string>("select message_id from events"));
        Assert.False(await alone.HasTableAsync("events_20260101"));
        Assert.True(await alone.HasTableAsync("events_20260106"));
        Assert.Equal("accepted", await alone.SendAsync("today"));

        // The log ends before the oldest open transaction, even one in another database on the server.
        await Eventually.ReadAsync(
            () => IngestionFixture.GetAsync(alone.Service, "/v1/log", "read"),
            log => log.GetProperty("messages").GetArrayLength() == 2);
    }

    [Fact]
    public async Task Only_people_without_a_recently_received_event_are_erased_and_they_may_return()
    {
        const string People = "select distinct coalesce(customer_id, anonymous_id) from events";
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        foreach (var id in new[] { "gone", "browsing", "today", "merged" })
        {
            await SendAsync($$"""{"type":"identify","userId":"{{id}}","anonymousId":"{{id}}-phone"}""");
        }

        await SendAsync("""
            {"type":"track","event":"Order Completed","anonymousId":"buyer-7",
             "properties":{"order_id":"1","products":[{"product_id":"p","price":1}]}}
            """);
        clock.Now = _start.AddDays(3);
        await SendAsync("""{"type":"page","anonymousId":"browsing-phone"}""");
        await SendAsync("""{"type":"identify","userId":"imported","timestamp":"2015-01-01T00:00:00Z"}""");
        await RetentionPeriods.ApplyAsync(alone.Service, "inactive-customers", 365);
        using var admin = alone.Service.CreateClient("admin");
        (await admin.PostAsJsonAsync("/v1/customers/imported/merge", new { sourceId = "merged", reason = "Ticket 1" }))
            .EnsureSuccessStatusCode();
        await RetentionPeriods.ApplyAsync(alone.Service, "inactive-customers", null);
        await Eventually.ReadAsync(
            () => alone.ReadAsync<string>("select name from leases"), held => !held.Contains("data-retention"));
        clock.Now = _start.AddDays(366);
        await SendAsync("""{"type":"page","userId":"today"}""");

        await alone.Service.Services.GetRequiredService<InactiveCustomerStore>().PruneAsync(_start.AddDays(1), default);

        Assert.Equal(["browsing", "browsing-phone", "imported", "today"], await alone.ReadAsync<string>(People));
        Assert.Equal(
            ["erasure", "erasure", "reinstatement", "reinstatement"],
            await alone.ReadAsync<string>("select kind from privacy_requests"));
        Assert.DoesNotContain("gone", await alone.ReadAsync<string>("select customer_id from customer_activity"));

        async Task SendAsync(string json) => Assert.True(
            await alone.StatusAsync(json) == "accepted",
            string.Concat(await alone.ReadAsync<string>("select reason from rejections")));
    }

    [Fact]
    public async Task A_person_who_cannot_be_erased_does_not_keep_the_others_from_expiring()
    {
        await using var alone = await StartAsync(new SetClock(_start));
        await alone.ExecuteAsync("""
            insert into activity_progress values (true, '2026-01-02');
            insert into customer_activity values ('stuck', '2020-01-01'), ('next', '2021-01-01');
            alter table customer_activity add check (customer_id <> 'stuck' or not is_expiring)
            """);

        await Assert.ThrowsAsync<AggregateException>(
            () => alone.Service.Services.GetRequiredService<InactiveCustomerStore>().PruneAsync(_start, default));

        Assert.Equal(["stuck"], await alone.ReadAsync<string>("select customer_id from customer_activity"));
    }

    [Fact]
    public async Task Verification_finds_the_oldest_day_once_an_order_has_expired()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.SendOrderAsync("old", "1");
        clock.Now = _start.AddDays(1);
        await alone.SendOrderAsync("kept", "2");
        var coverage = new LogCoverageReader(alone.Database);
        Assert.Null((await coverage.ReadAsync(default)).OrdersExpiredBefore);

        clock.Now = _start.AddDays(401);
        await alone.PruneAsync();

        Assert.Equal(new DateOnly(2026, 1, 2), (await coverage.ReadAsync(default)).OrdersExpiredBefore);
    }

    [Fact]
    public async Task An_interrupted_removal_of_a_day_is_completed_by_the_next_run()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.SendAsync("old");
        await alone.ExecuteAsync("alter table events detach partition events_20260101 concurrently");

        clock.Now = _start.AddDays(500);
        await alone.PruneAsync();

        Assert.False(await alone.HasTableAsync("events_20260101"));
    }

    [Fact]
    public async Task A_log_without_a_retention_period_is_kept_forever()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock, ("Ingestion:KeepLogDays", "0"));
        await alone.SendOrderAsync("m", "for ever");

        clock.Now = _start.AddDays(10_000);
        await alone.PruneAsync();

        Assert.Equal(["m"], await alone.ReadAsync<string>("select message_id from events"));
        Assert.Equal("duplicate", await alone.SendOrderAsync("m2", "for ever"));
    }

    [Fact]
    public async Task A_message_id_is_a_duplicate_only_within_its_retention_period()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        string[] ids = [.. Enumerable.Range(0, 50).Select(i => $"m{i}")];
        foreach (var id in ids)
        {
            Assert.Equal("accepted", await alone.SendAsync(id));
        }

        clock.Now = _start.AddDays(30);
        await alone.SendAsync("young");
        await alone.PruneAsync();
        foreach (var id in ids)
        {
            Assert.Equal("duplicate", await alone.SendAsync(id));
        }

        clock.Now = _start.AddDays(30).AddMilliseconds(1);
        await alone.PruneAsync();
        Assert.Single(await alone.ReadAsync<string>("select message_id from message_keys"));
        Assert.Equal("duplicate", await alone.SendAsync("young"));
        Assert.Equal("accepted", await alone.SendAsync("m0"));
        Assert.Equal("duplicate", await alone.SendAsync("m0"));
    }

    [Fact]
    public async Task Orders_and_payments_are_deduplicated_even_after_the_log_has_expired()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        Assert.Equal("accepted", await alone.SendOrderAsync("m1", "o1"));
        Assert.Equal("accepted", await alone.SendPaymentAsync("m2", "p1"));

        clock.Now = _start.AddDays(399);
        await alone.PruneAsync();
        Assert.Empty(await alone.ReadAsync<string>("select message_id from message_keys"));
        Assert.Equal("duplicate", await alone.SendOrderAsync("m1", "o1"));
        Assert.Equal("duplicate", await alone.SendOrderAsync("another", "o1"));
        Assert.Equal("duplicate", await alone.SendPaymentAsync("m2", "p1"));

        clock.Now = _start.AddDays(401);
        await alone.PruneAsync();
        Assert.Equal("duplicate", await alone.SendOrderAsync("m1 again", "o1"));
        Assert.Equal("duplicate", await alone.SendPaymentAsync("m2 again", "p1"));
    }

    [Fact]
    public async Task Refunds_count_once_after_the_log_has_expired()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.SendOrderAsync("m1", "o1");
        await alone.SendRefundAsync("o1", _start);

        clock.Now = _start.AddDays(401);
        await alone.PruneAsync();

        Assert.Equal("duplicate", await alone.SendRefundAsync("o1", _start));
        Assert.Equal("accepted", await alone.SendRefundAsync("o1", clock.Now));
    }

    [Fact]
    public async Task Expired_rejections_are_deleted_and_the_others_can_be_replayed()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.SendAsync("old", productId: null);
        clock.Now = _start.AddDays(80);
        await alone.SendAsync("young", productId: null);

        clock.Now = _start.AddDays(91);
        await alone.PruneAsync();

        var left = await alone.ReadAsync<Guid>("select id from rejections");
        Assert.Equal(["young"], await alone.ReadAsync<string>("select message_id from rejections"));
        var replayed = await IngestionFixture.SendAsync(
            alone.Service, $"/v1/rejected/{left.Single()}/replay", IngestionFixture.View("young"), "ops");
        Assert.Equal(202, replayed.Status);
    }

    [Fact]
    public async Task Orders_and_what_waits_for_them_outlive_the_log()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.SendOrderAsync("m1", "plain");
        await alone.StatusAsync(Track("Order Refunded", """ "order_id":"late" """));
        await alone.StatusAsync(Track("Order Completed", """ "order_id":"broken" """));
        await alone.StatusAsync(Track(
            "Order Completed", """ "order_id":"euros","currency":"EUR","products":[{"sku":"p","price":1}] """));
        await alone.SendAsync("view", productId: null);

        clock.Now = _start.AddDays(401);
        await alone.PruneAsync();

        Assert.Equal(
            ["no_rate", "order_unknown", "products_missing"],
            await alone.ReadAsync<string>("select reason from rejections"));
        Assert.Equal("accepted", await alone.StatusAsync(Track("Order Refunded", """ "order_id":"plain" """)));
        var order = await IngestionFixture.GetAsync(alone.Service, "/v1/orders/plain", "read");
        Assert.Equal(100, order.GetProperty("refunded").GetInt64());

        static string Track(string name, string properties) =>
            $$"""{"event":"{{name}}","userId":"u","properties":{ {{properties}} } }""";
    }

    [Fact]
    public async Task Expired_inbox_rows_are_deleted_in_batches_and_the_others_stay()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.ExecuteAsync($"""
            insert into inbox (endpoint, message_id, received_at)
            select 'old', gen_random_uuid(), '{_start:O}'::timestamptz from generate_series(1, 12000)
            union all
            select 'young', gen_random_uuid(), '{_start.AddDays(1):O}'::timestamptz from generate_series(1, 10)
            """);
        await alone.ExecuteAsync($"""
            insert into inbox (endpoint, message_id, received_at)
            values ('parked', '8d3c1e0e-0000-0000-0000-00000000000a', '{_start:O}');
            insert into parked_messages (id, queue, message_key, message_id, headers, body, fault_type, fault_message,
                attempts, first_failed_at, last_failed_at)
            select gen_random_uuid(), endpoint, message_id, message_id, jsonb_build_object(), '', 'f', 'f', 1,
                received_at, received_at
            from inbox where endpoint = 'parked'
            """);
        await alone.ExecuteAsync($"insert into leases values ('died', 'nobody', '{_start:O}')");

        clock.Now = _start.AddDays(14).AddHours(1);
        var retention = alone.Service.Services.GetRequiredService<MessageRetention>();

        Assert.Equal(12_000, await retention.PruneAsync(default));
        Assert.Equal(["parked", "young"], await alone.ReadAsync<string>("select distinct endpoint from inbox"));
        Assert.DoesNotContain("died", await alone.ReadAsync<string>("select name from leases"));
        Assert.Equal(0, await retention.PruneAsync(default));
    }

    [Fact]
    public async Task A_failed_message_keeps_its_inbox_row_and_is_deleted_long_after_it_was_handled()
    {
        var clock = new SetClock(_start);
        await using var alone = await StartAsync(clock);
        await alone.ExecuteAsync($"""
            insert into parked_messages (id, queue, message_key, message_id, headers, body, fault_type, fault_message,
                attempts, first_failed_at, last_failed_at, state, handled_at)
            select id, 'queue', id, id, jsonb_build_object(), ''::bytea, 'Fault', '', 1, '{_start:O}', '{_start:O}',
                state, case state when 'parked' then null else '{_start:O}'::timestamptz end
            from (values (gen_random_uuid(), 'parked'), (gen_random_uuid(), 'replayed')) as failed (id, state)
            """);
        await alone.ExecuteAsync($"""
            insert into inbox (endpoint, message_id, received_at)
            select 'queue', id, '{_start:O}'::timestamptz from parked_messages
            union all
            select 'other', id, '{_start:O}'::timestamptz from parked_messages
            """);
        var retention = alone.Service.Services.GetRequiredService<MessageRetention>();

        clock.Now = _start.AddDays(29);
        Assert.Equal(2, await retention.PruneAsync(default));
        Assert.Equal(["queue", "queue"], await alone.ReadAsync<string>("select endpoint from inbox"));
        Assert.Equal(2, (await alone.ReadAsync<string>("select state from parked_messages")).Length);

        clock.Now = _start.AddDays(31);
        await retention.PruneAsync(default);
        Assert.Equal(["parked"], await alone.ReadAsync<string>("select state from parked_messages"));
        Assert.Equal(1, await retention.PruneAsync(default));
    }

    [Theory]
    [InlineData("Ingestion:KeepLogDays", "29")]
    [InlineData("Ingestion:KeepLogDays", "-1")]
    [InlineData("Ingestion:KeepKeysDays", "0")]
    [InlineData("Ingestion:KeepRejectionsDays", "401")]
    [InlineData("Retention:InboxDays", "0")]
    public async Task Contradictory_retention_periods_prevent_startup(string key, string value) =>
        await Assert.ThrowsAsync<OptionsValidationException>(() => StartAsync(new SetClock(_start), (key, value)));

    private async Task<IsolatedService> StartAsync(SetClock clock, params (string Key, string Value)[] more)
    {
        var (service, database) = await ingestion.StartAtAsync(clock, more);
        return new IsolatedService(service, database);
    }

    /// <summary>A service with its own database.</summary>
    private sealed class IsolatedService(ServiceHost service, NpgsqlDataSource database) : IAsyncDisposable
    {
        public ServiceHost Service => service;

        public NpgsqlDataSource Database => database;

        public Task PruneAsync() => service.Services.GetRequiredService<RetentionJob>()
            .PruneAsync(RetentionStore.MessageKeys, default);

        public Task<string> SendAsync(string messageId, string? productId = "p") => StatusAsync($$"""
            {"type":"track","event":"Product Viewed","messageId":"{{messageId}}","userId":"u",
             "properties":{"product_id":{{(productId is null ? "null" : $"\"{productId}\"")}} } }
            """);

        public Task<string> SendOrderAsync(string messageId, string orderId) => StatusAsync($$"""
            {"type":"track","event":"Order Completed","messageId":"{{messageId}}","userId":"u",
             "properties":{"order_id":"{{orderId}}","products":[{"product_id":"p","price":1}]} }
            """);

        public Task<string> SendRefundAsync(string orderId, DateTimeOffset at) => StatusAsync($$"""
            {"type":"track","event":"Order Refunded","userId":"u","timestamp":"{{at:O}}","properties":{
             "order_id":"{{orderId}}","refund_id":"{{orderId}}-{{at.Year}}","reported_by":"shop","total":0.25} }
            """);

        public Task<string> SendPaymentAsync(string messageId, string paymentId) => StatusAsync($$"""
            {"type":"track","event":"Payment Attempted","messageId":"{{messageId}}","userId":"u",
             "properties":{"payment_id":"{{paymentId}}","amount":1} }
            """);

        public async Task ExecuteAsync(string sql)
        {
            await using var connection = await database.OpenConnectionAsync();
            await connection.ExecuteAsync(sql);
        }

        public async Task<T[]> ReadAsync<T>(string sql)
        {
            await using var connection = await database.OpenConnectionAsync();
            return [.. (await connection.QueryAsync<T>(sql)).Order()];
        }

        public async Task<bool> HasTableAsync(string name) =>
            (await ReadAsync<string>("select tablename from pg_tables")).Contains(name);

        public async ValueTask DisposeAsync()
        {
            await service.DisposeAsync();
            await database.DisposeAsync();
        }

        public async Task<string> StatusAsync(string json) =>
            (await IngestionFixture.SendAsync(service, "/v1/batch", IngestionFixture.Batch(json))).GetStatus(0);
    }
}
