using Ecom.Api.Ingestion;
using Ecom.Contracts;
using Ecom.Contracts.Orders;
using Ecom.Import.Events;
using Ecom.Ingestion;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.DataHealth;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Imports;
using Ecom.Ingestion.Operations;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Privacy;
using Ecom.Ingestion.Products;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Restores;
using Ecom.Ingestion.Retention;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Messaging.Failures;
using Ecom.Storage.Jobs;
using Ecom.Storage.Postgres;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>The cost of a page of the log, rejections or failed messages does not depend on the table size.</summary>
public sealed class IngestionPlanTests(Backends backends)
    : PlanTests(backends, "ingestion", builder => builder.AddIngestion())
{
    // Two days of events. The newest tenth of the failed messages is pending. Twenty rows of each table are rare or
    // old.
    protected override string Fill => $$"""
        create table events_old partition of events for values from (minvalue) to (current_date);
        create table events_new partition of events for values from (current_date) to (maxvalue);
        insert into events (received_at, occurred_at, event_id, client, message_id, kind, subject, backfill,
            bus_message_id, body, customer_id, anonymous_id)
        select now() - make_interval(days => (i <= {{Many}} / 2)::int), now(), gen_random_uuid(), 'c', i::text,
               case when i % 2 = 0 then 'CustomEvent' else 'ProductViewed' end,
               case when i % {{Rare}} = 0 then 'Rare' else 'Usual' end, false, gen_random_uuid(), '{}',
               case when i % 10 < 4 then 'c' || i / 10 end, 'b' || i / 10
        from generate_series(1, {{Many}}) i;
        insert into orders (order_id, owners)
        select i::text, array['buyer' || i] from generate_series(1, {{Many}}) i;
        insert into message_keys (client, message_id, event_id)
        select 'c', id, gen_random_uuid() from generate_series(1, 8 * {{Many}}) i, lpad(i::text, 200, '0') id
        where satisfies_hash_partition('message_keys'::regclass, 8, 0, 'c'::text, id);
        insert into order_keys (order_id, event_id)
        select lpad(i::text, 200, '0'), gen_random_uuid() from generate_series(1, {{Many}}) i;
        insert into rejections (id, line, event_id, received_at, client, message_id, kind, reason, path)
        select gen_random_uuid(), false, gen_random_uuid(), now() - make_interval(years => (i <= 20)::int), 'c',
               i::text, 'track', case when i % {{Rare}} = 0 then 'rare' else 'usual' end, ''
        from generate_series(1, {{Many}}) i;
        insert into message_keys select 'old', i::text, gen_random_uuid() from generate_series(1, {{Many}}) i;
        insert into inbox
        select 'usual', gen_random_uuid(), now() - make_interval(years => (i <= 20)::int)
        from generate_series(1, {{Many}}) i;
        insert into parked_messages (id, queue, message_key, message_id, headers, body, fault_type, fault_message,
            attempts, first_failed_at, last_failed_at, state, handled_at)
        select gen_random_uuid(), case when i % {{Rare}} = 0 then 'rare' else 'usual' end, i::text, i::text, '{}', '',
               'Fault', '', 1, now(), now(),
               case when i > {{Many}} * 0.9 then 'parked' when i % {{Rare}} = 1 then 'discarded' else 'replayed' end,
               case when i <= {{Many}} * 0.9 then now() - make_interval(years => (i <= 20)::int) end
        from generate_series(1, {{Many}}) i;
        """;

    [Fact]
    public async Task A_recovery_reads_only_its_page_of_the_log()
    {
        var last = await Database.QuerySingleAsync<long>(
            "select max(transaction_id::text::bigint) from events", null, default);
        var progress = new RepublishProgress { BackupAt = default, Position = last, EndPosition = last + 1 };
        await AssertCheapAsync<RepublishStore>(store => store.ReadAsync(progress, default));
    }

    [Fact]
    public async Task An_import_looks_up_only_the_keys_of_its_batch()
    {
        var view = new PreparedEvent("""{"properties":{"order_id":"7"}}"""u8.ToArray(), "7", default);
        var order = view with { IsOrderEvent = true };

        await AssertCheapAsync<EarlierImportStore>(store => store.ListSendersAsync(default));
        await AssertCheapAsync<EarlierImportStore>(store => store.CopyMessageKeysAsync([view], ["old"], default));
        await AssertCheapAsync<EarlierImportStore>(store => store.WhereOrderIsKnownAsync([order], default));
    }

    [Fact]
    public async Task A_log_page_reads_only_the_rows_it_returns()
    {
        var transaction = await Database.QuerySingleAsync<long>(
            "select transaction_id::text::bigint from events limit 1", null, default);
        foreach (var cursor in new LogCursor[] { default, new(transaction, Many / 3), new(transaction, Many) })
        {
            await AssertCheapAsync<LogReader>(log => log.ReadAsync(cursor, Page, default), max: Page + 1);
            await AssertCheapAsync<LogReader>(
                async log => Assert.Equal(cursor.Position < Many, await log.HasMoreAsync(cursor, default)), max: 1);
        }

        await AssertCheapAsync<RecentEventReader>(events => events.ReadAsync(Page, default));
        await AssertCheapAsync<RecentEventReader>(events => events.ReadNamedAsync("Rare", Page, default));
        await AssertCheapAsync<RecentEventReader>(events => events.ReadNamedAsync("Usual", Page, default));

        // A search by kind scans the newest 10,000 events.
        await AssertCheapAsync<RecentEventReader>(events => events.ReadKindAsync("None", Page, default), max: 10_001);
    }

    [Fact]
    public async Task A_customer_is_exported_and_erased_without_reading_the_others()
    {
        await RunAsync("""
            insert into identities (anonymous_id, customer_id, linked_at) values ('b7', 'c7', now());
            update rejections set anonymous_id = 'b7' where position = 1;
            update events set anonymous_id = 'c7' where message_id = '99';
            update events set customer_id = 'b7' where message_id = '98';
            """);

        await AssertCheapAsync<CustomerDataStore>(
            async data => Assert.Equal(10, (await data.ExportAsync("c7", default))!.Events.Count));
        await AssertCheapAsync<CustomerDataStore>(
            async data => Assert.True(await data.EraseAsync("c7", default) is { Events: 10, Rejections: 1 }));
    }

    [Fact]
    public async Task A_guest_is_found_and_erased_through_indexes()
    {
        await RunAsync($"""
            insert into buyer_emails
            select 'b' || i, true, now(), md5(i::text), 'g' || i from generate_series(1, {Many}) i;
            analyze buyer_emails
            """);

        List<FoundPerson> found = [];
        await AssertCheapAsync<PersonReader>(
            async people => found = await people.FindAsync(new PersonRequest { OrderId = "g33" }, default));
        await AssertCheapAsync<CustomerDataStore>(
            async data => Assert.Equal(6, (await data.EraseAsync(found[0].Key, null, false, default)).Events));
    }

    [Fact]
    public async Task A_customer_or_an_orders_edits_are_found_without_reading_the_others()
    {
        await RunAsync($"""
            insert into customers (customer_id, email_hash, changed_at)
            select 'c' || i, md5(i::text), now() from generate_series(10, {Many}) i;
            update events set kind = 'PaymentAttempted', body = '"emailHash":"' || md5(message_id)
            where kind = 'CustomEvent';
            analyze customers, events;
            """);

        await AssertCheapAsync<CustomerSearchReader>(search => search.FindAsync("ann@example.com", default));
        await AssertCheapAsync<CustomerSearchReader>(
            async search => Assert.Single(await search.FindAsync("c7", default)));
        await AssertCheapAsync<OrderStore>(orders => orders.ReadEditsAsync("7", default));
        ShopAccount[] blanked = [new("c17", "shopify", null) { Missing = ShopAccount.Fields }];
        await AssertCheapAsync<AccountStore>(accounts => accounts.RecordAsync("shop", blanked, default));
        await AssertCheapAsync<AccountStore>(
            async accounts => Assert.Single(await accounts.FindReducedAsync(blanked, default)));
    }

    [Fact]
    public async Task Customers_are_matched_and_merged_without_reading_the_others()
    {
        await RunAsync($"""
            insert into customer_keys
            select 'c' || i, 'email', md5(i::text), md5('id' || i) from generate_series(1, {Many}) i
            union all select 'cus_7', 'email', md5('7'), md5('7');
            insert into merged_customers (merged_id, customer_id) select 'old' || customer_id, customer_id
            from customer_keys;
            insert into pending_matches (customer_id, added_at) values ('cus_7', 'epoch');
            analyze customer_keys, merged_customers;
            """);

        await AssertCheapAsync<PendingMatchStore>(pending => pending.MatchNextAsync(default));
        await AssertCheapAsync<MergeStore>(merges => merges.MergeAsync(new("c8", "c7"), null, default));
        await AssertCheapAsync<CustomerSearchReader>(search => search.FindAsync("ann@example.com", default));
        await AssertCheapAsync<CustomerSearchReader>(
            async search => Assert.Equal(5, (await search.ReadIdentityAsync("c8", default))!.MergedIds.Count));
    }

    [Fact]
    public async Task A_shared_browser_is_divided_without_reading_the_others()
    {
        await RunAsync($"""
            insert into identities select 'b' || i, 'c' || i, now() from generate_series(10, {Many}) i;
            insert into sign_ins select anonymous_id, now(), customer_id from identities;
            insert into identities values ('b12', 'other', now() + interval '1 day');
            analyze identities, sign_ins;
            """);

        await AssertCheapAsync<CustomerDataStore>(
            async data => Assert.Equal(10, (await data.ExportAsync("c12", default))!.Events.Count));
        await AssertCheapAsync<CustomerDataStore>(
            async data => Assert.True(await data.EraseAsync("c12", default) is { Events: 10, Browsers: 0 }));
    }

    [Fact]
    public async Task Statements_on_the_log_are_not_planned_again_for_each_call()
    {
        await using var database = NpgsqlDataSource.Create(
            $"{ConnectionString};Maximum Pool Size=1;Max Auto Prepare=40;Auto Prepare Min Usages=1");
        await new LogReader(database).ReadAsync(default, Page, default);
        await new LogReader(database).HasMoreAsync(default, default);
        await new RecentEventReader(database).ReadAsync(Page, default);
        await using var connection = await database.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        await LookUpAsync(connection);

        var plans = await connection.QueryAsync<long>(
            "select custom_plans from pg_prepared_statements where statement ~ @log", new { log = "events" }, default);
        Assert.Equal([0, 0, 0, 0], plans);
        Assert.Equal("auto", await connection.ExecuteScalarAsync<string>("show plan_cache_mode", null, default));
    }

    [Fact]
    public async Task Refunds_and_aliases_read_only_their_own_orders()
    {
        await RunAsync("""
            update events set kind = case when position % 2 = 0 then 'OrderPlaced' else 'OrderRefunded' end;
            analyze events;
            """);
        await using var connection = await Database.OpenConnectionAsync();

        await AssertCheapAsync<LogReader>(_ => LookUpAsync(connection));
    }

    [Fact]
    public async Task Rejections_and_failed_messages_are_found_by_each_filter()
    {
        foreach (var before in new long?[] { null, Many / 2 })
        {
            foreach (var name in new[] { null, "usual", "rare" })
            {
                await AssertCheapAsync<RejectionStore>(store => store.ListAsync(new(name), before, Page, default));
                await AssertCheapAsync<RejectionStore>(
                    store => store.ListAsync(new(name, "open"), before, Page, default));
                foreach (var state in new[] { null, "parked", "replayed", "discarded" })
                {
                    // Finding replayed messages may scan the pending ones, but not older ones.
                    var max = state == "replayed" ? (Many / 10) + MaxRows : MaxRows;
                    var filter = new ParkedFilter(name, null, state);
                    await AssertCheapAsync<ParkedMessages>(
                        parked => parked.ListAsync(filter, before, Page, default), $"{filter} before {before}", max);
                }
            }
        }

        var waiting = new ParkedFilter(null, null, "parked");
        await AssertCheapAsync<RejectionStore>(store => store.FindAsync(Guid.NewGuid(), default));
        await AssertCheapAsync<ParkedMessages>(parked => parked.FindAsync(Guid.NewGuid(), default));
        await AssertCheapAsync<ParkedMessages>(parked => parked.CountAsync(waiting, default), max: Many / 10);
        await AssertCheapAsync<ParkedMessages>(parked => parked.DiscardAsync(waiting, Page, "test", "", default));
        await AssertCheapAsync<ParkedMessages>(
            parked => parked.ReplayAsync(waiting, Page, "test", _ => Task.CompletedTask, default));
    }

    [Fact]
    public async Task Data_health_and_product_lookups_read_a_limited_number_of_rows()
    {
        await RunAsync($"""
            insert into products (product_id, version, event_id, name, active, changed_at, group_id)
            select 'p' || i, 1, gen_random_uuid(), 'Mug', true, now(), 'g' || i / 5 from generate_series(1, {Many}) i;
            insert into identities select 'b' || i, 'c' || i, now() from generate_series(1, {Many}) i;
            update events set kind = 'OrderPlaced', subject = message_id where position > {Many} - 10;
            analyze products, identities;
            """);

        await AssertCheapAsync<DataHealthReader>(log => log.ReadProductsAsync(Page, default));
        await AssertCheapAsync<DataHealthReader>(log => log.ReadCustomersAsync(Page, default));
        foreach (var filter in new CatalogueFilter[] { new("", ["p7"], null, null), new("", [], "g7", null) })
        {
            await AssertCheapAsync<CatalogueReader>(products => products.ListAsync(filter, "name", 0, Page, default));
        }
    }

    [Fact]
    public async Task Old_rows_are_deleted_in_small_batches()
    {
        var before = DateTimeOffset.UtcNow.AddDays(-90);
        await AssertCheapAsync<MessageRetention>(async old => Assert.Equal(20, await old.PruneAsync(default)));
        await AssertCheapAsync<RetentionStore>(
            async old => Assert.Equal(20, await old.PruneRejectionsAsync(before, default)));

        // The number of rows in 256 pages.
        await AssertCheapAsync<RejectionStore>(
            store => store.ListReadyAsync(new Dictionary<string, DateOnly> { ["USD"] = default }, Page, default));
        await AssertCheapAsync<RetentionStore>(
            old => old.PruneKeysAsync(RetentionStore.MessageKeys[0], before, default), max: 9_000);
    }

    // Runs the log queries of a batch with many aliases and a full refund.
    private static async Task LookUpAsync(NpgsqlConnection connection)
    {
        var read = new ReadEvent
        {
            EventId = Guid.NewGuid(),
            MessageId = "m",
            Client = "c",
            Kind = "any",
            OccurredAt = default,
            ReceivedAt = default,
        };
        var refund = read with
        {
            Message = new OrderRefunded
            {
                EventId = read.EventId,
                RefundId = "r",
                OrderId = "o",
                Lines = [],
                Total = new Money { Amount = 0, Currency = "GBP", BaseAmount = 0, BaseCurrency = "GBP" },
                RefundedAt = default,
                ReceivedAt = default,
                PartitionKey = "o",
            },
            BusinessId = "r",
            FromOrder = new FromOrder(IsFullRefund: true, HasTotal: false, HasCurrency: false, new HashSet<string>()),
        };
        await OrderStore.SaveAsync(connection, await OrderStore.LockAsync(connection, [refund], default), default);
        await AliasStore.CheckAsync(
            connection,
            [.. Enumerable.Range(0, 500).Select(number => read with { IsAlias = true, AnonymousId = $"b{number}" })],
            default);
    }
}
