using Ecom.Ingestion;
using Ecom.Ingestion.Storage;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Messaging.Failures;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>
/// Pages of the log, of rejections and of the failed messages that every service keeps cost what they give.
/// </summary>
public sealed class IngestionPlanTests(Backends backends)
    : PlanTests(backends, "ingestion", builder => builder.AddIngestion())
{
    // Two days of events. The newest tenth of the failed messages waits; twenty rows of each table are rare or old.
    protected override string Fill => $$"""
        create table events_old partition of events for values from (minvalue) to (current_date);
        create table events_new partition of events for values from (current_date) to (maxvalue);
        insert into events (received_at, occurred_at, event_id, client, message_id, kind, subject, backfill,
            bus_message_id, body)
        select now() - make_interval(days => (i <= {{Many}} / 2)::int), now(), gen_random_uuid(), 'c', i::text,
               case when i % 2 = 0 then 'CustomEvent' else 'ProductViewed' end,
               case when i % {{Rare}} = 0 then 'Rare' else 'Usual' end, false, gen_random_uuid(), '{}'
        from generate_series(1, {{Many}}) i;
        insert into order_keys (order_id, event_id)
        select lpad(i::text, 200, '0'), gen_random_uuid() from generate_series(1, {{Many}}) i;
        insert into rejections (id, line, event_id, received_at, client, message_id, kind, reason, path)
        select gen_random_uuid(), false, gen_random_uuid(), now() - make_interval(years => (i <= 20)::int), 'c',
               i::text, 'track', case when i % {{Rare}} = 0 then 'rare' else 'usual' end, ''
        from generate_series(1, {{Many}}) i;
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
    public async Task A_page_of_the_log_costs_what_it_gives_however_long_the_log_is()
    {
        await using var command = Database.CreateCommand($"explain (analyze, format json) {LogReader.Page}");
        command.Parameters.Add(new NpgsqlParameter<string> { TypedValue = "0" });
        command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = 0 });
        command.Parameters.Add(new NpgsqlParameter<int> { TypedValue = Page });
        var plan = QueryPlan.RowsOf((string)(await command.ExecuteScalarAsync())!);

        // Of each partition a page may be read, and one row to see that there is no more.
        Assert.All(plan, node => Assert.InRange(node.Rows, 0, Page + 1));
        await AssertCheapAsync<RecentEvents>(events => events.ReadAsync(Page, default));
        await AssertCheapAsync<RecentEvents>(events => events.ReadNamedAsync("Rare", Page, default));
        await AssertCheapAsync<RecentEvents>(events => events.ReadNamedAsync("Usual", Page, default));

        // A kind is looked for among the newest 10,000.
        await AssertCheapAsync<RecentEvents>(events => events.ReadKindAsync("None", Page, default), most: 10_001);
    }

    [Fact]
    public async Task Rejections_and_failed_messages_are_found_by_each_filter()
    {
        foreach (var before in new long?[] { null, Many / 2 })
        {
            foreach (var name in new[] { null, "usual", "rare" })
            {
                await AssertCheapAsync<RejectionStore>(store => store.ListAsync(name, before, Page, default));
                foreach (var state in new[] { null, "parked", "replayed", "discarded" })
                {
                    // The way to the replayed ones may lead past those that wait, but not past older ones.
                    var most = state == "replayed" ? (Many / 10) + Most : Most;
                    var filter = new ParkedFilter(name, null, state);
                    await AssertCheapAsync<ParkedMessages>(
                        parked => parked.ListAsync(filter, before, Page, default), $"{filter} before {before}", most);
                }
            }
        }

        var waiting = new ParkedFilter(null, null, "parked");
        await AssertCheapAsync<RejectionStore>(store => store.FindAsync(Guid.NewGuid(), default));
        await AssertCheapAsync<ParkedMessages>(parked => parked.FindAsync(Guid.NewGuid(), default));
        await AssertCheapAsync<ParkedMessages>(parked => parked.CountAsync(waiting, default), most: Many / 10);
        await AssertCheapAsync<ParkedMessages>(parked => parked.DiscardAsync(waiting, Page, "test", "", default));
        await AssertCheapAsync<ParkedMessages>(
            parked => parked.ReplayAsync(waiting, Page, "test", _ => Task.CompletedTask, default));
    }

    [Fact]
    public async Task What_is_old_goes_in_small_steps()
    {
        var before = DateTimeOffset.UtcNow.AddDays(-90);
        await AssertCheapAsync<MessageRetention>(async old => Assert.Equal(20, await old.PruneAsync(default)));
        await AssertCheapAsync<LogRetention>(
            async old => Assert.Equal(20, await old.PruneRejectionsAsync(before, default)));

        // What 256 pages hold.
        await AssertCheapAsync<LogRetention>(old => old.PruneKeysAsync("order_keys", before, default), most: 9_000);
    }
}
