using Ecom.Contracts;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.FeatureStore;
using Ecom.FeatureStore.Customers;
using Ecom.FeatureStore.Events;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Orders;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.FeatureStore;

/// <summary>The cost of the feature store's recurring and per-event queries does not grow with its history.</summary>
public sealed class FeatureStorePlanTests(Backends backends)
    : PlanTests(backends, "feature_store", builder => builder.AddFeatureStore())
{
    // A fixed date: plans depend on how full the partition of the current month is.
    private static readonly DateTimeOffset _now = new(2026, 6, 15, 12, 0, 0, TimeSpan.Zero);
    private static readonly string _at = $"timestamptz '{_now:O}'";

    protected override TimeProvider Clock { get; } = new SetClock(_now);

    // A year of views, sign-ins, orders and payments. Each customer has a browser, a card and an address of their own.
    protected override string Fill => $$"""
        do $months$
        begin
            for back in 0..12 loop
                execute format(
                    'create table shop_events_%s partition of shop_events for values from (%L) to (%L)',
                    to_char(date_trunc('month', {{_at}}, 'UTC') - make_interval(months => back), 'YYYY_MM'),
                    date_trunc('month', {{_at}}, 'UTC') - make_interval(months => back),
                    date_trunc('month', {{_at}}, 'UTC') - make_interval(months => back - 1));
            end loop;
        end $months$;
        insert into shop_events (id, line, message_id, kind, at, customer, anonymous, product, reference, session,
            device, ip, ip_network, card, amount, backfill)
        select gen_random_uuid(), 0, gen_random_uuid(),
               (array['ProductViewed', 'CustomerIdentified', 'OrderPlaced', 'PaymentAttempted'])[1 + i % 4],
               {{_at}} - interval '500000 minutes' / {{Many}} * i, 'c' || i / 4, 'b' || i / 4, 'p' || i % 1000,
               'r' || i, 's' || i / 4, 'd' || i / 4, 'i' || i / 4, 'n' || i / 100, 'k' || i / 4, 100, false
        from generate_series(1, {{Many}}) i;
        insert into sign_ins select 'b' || i, {{_at}}, 'c' || i from generate_series(1, {{Many}}) i;
        insert into waiting_disputes
        select gen_random_uuid(), gen_random_uuid(), 'w' || i, {{_at}}, false from generate_series(1, {{Many}}) i;
        insert into generations (generation, state, definitions)
        select i, case when i = {{Many}} then 'active' else 'dropped' end, '' from generate_series(1, {{Many}}) i;
        insert into log_fills (done) select true from generate_series(1, {{Many}});
        """;

    [Fact]
    public async Task Polling_for_work_does_not_scan_the_events()
    {
        await AssertCheapAsync<Generations>(generations => generations.ListAsync(default));
        await AssertCheapAsync<LogFillStore>(fills => fills.ListAsync(default));
        await AssertCheapAsync<PartitionStore>(months => months.FindNewestAsync(_now, default));
        await AssertCheapAsync<EventHistoryReader>(history => history.FreshnessAsync(default));
    }

    [Fact]
    public async Task Recording_events_does_not_scan_the_history()
    {
        await Get<Generations>().RefreshAsync(default);
        var amount = new Money { Amount = 100, Currency = "EUR", BaseAmount = 100, BaseCurrency = "EUR" };
        var payment = new PaymentAttempted
        {
            EventId = Guid.NewGuid(),
            PaymentId = "w1",
            Amount = amount,
            Source = new Source(),
            AttemptedAt = _now,
            ReceivedAt = _now,
            PartitionKey = "w1",
        };
        var dispute = new PaymentDisputed
        {
            EventId = Guid.NewGuid(),
            PaymentId = "r3",
            DisputedAt = _now,
            ReceivedAt = _now,
            PartitionKey = "r3",
        };
        var signIn = new ShopEvent
        {
            Kind = ShopEventKind.CustomerIdentified,
            Id = Guid.NewGuid(),
            AtMs = _now.ToUnixTimeMilliseconds(),
            Customer = "c1",
            Anonymous = "b2",
        };
        await AssertCheapAsync<EventWriter>(recorder => recorder.RecordAsync(Entry(), [signIn], default));
        await AssertCheapAsync<EventWriter>(recorder => recorder.RecordPaymentAsync(Entry(), payment, default));
        await AssertCheapAsync<EventWriter>(recorder => recorder.RecordDisputeAsync(Entry(), dispute, default));
    }

    [Fact]
    public async Task Changing_an_order_does_not_scan_the_history()
    {
        await Get<Generations>().RefreshAsync(default);
        var change = SampleOrder.Replace(ShopMessages.Order(_now, "c1", ("p1", 1)));
        await AssertCheapAsync<OrderChangeWriter>(writer => writer.RecordAsync(change, default));
    }

    [Fact]
    public async Task Erasing_a_customer_does_not_scan_other_customers()
    {
        await Get<Generations>().RefreshAsync(default);
        var erased = new CustomerErased
        {
            EventId = Guid.NewGuid(),
            CustomerId = "c1",
            AnonymousIds = ["b1"],
            SharedBrowsers = [new() { AnonymousId = "b2", From = DateTimeOffset.UnixEpoch, Until = _now }],
            RequestedAt = _now,
            PartitionKey = "c1",
        };
        await AssertCheapAsync<MergeStore>(merges => merges.MergeAsync("c2", "c3", default));
        await AssertCheapAsync<ErasureStore>(erasure => erasure.EraseAsync(erased, default));
    }

    [Fact]
    public Task A_rebuild_reads_only_its_page() => AssertCheapAsync<EventHistoryReader>(async history => await history
        .MessagesAsync([ShopEventKind.ProductViewed], _now.AddYears(-1), Guid.Empty, Page, default).FirstAsync());

    [Fact]
    public async Task A_rebuild_gets_each_message_once_with_all_its_events()
    {
        // Seven messages of 30 events over two months, after all others. The fourth has no relevant event.
        await RunAsync($$"""
            insert into shop_events (id, line, message_id, kind, at, backfill)
            select gen_random_uuid(), 0, ('ffffffff-ffff-ffff-ffff-00000000000' || m)::uuid,
                   case m when 4 then 'OrderPlaced' else 'ProductViewed' end, {{_at}} - interval '2 days' * i, false
            from generate_series(1, 30) i, generate_series(1, 7) m
            """);
        IAsyncEnumerable<RecordedMessage> After(Guid message, int page) => Get<EventHistoryReader>()
            .MessagesAsync([ShopEventKind.ProductViewed], _now.AddYears(-1), message, page, default);

        foreach (var page in new[] { 1, 29, 30, 50, 1_000 })
        {
            var read = await After(Guid.Parse("ffffffff-ffff-ffff-ffff-000000000001"), page).ToListAsync();
            Assert.Equal("23567", string.Concat(read.Select(message => $"{message.MessageId}"[^1])));
            Assert.All(read, message => Assert.Equal(30, message.Events.Count));
        }

        Assert.Empty(await After(Guid.AllBitsSet, Page).ToListAsync());
    }

    private static InboxEntry Entry() => new("test", Guid.NewGuid());
}
