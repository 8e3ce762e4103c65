using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Clusters;
using Ecom.Profiling.Customers;
using Ecom.Profiling.Events;
using Ecom.Profiling.Merges;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Privacy;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Refresh;
using Ecom.Profiling.Segments;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>
/// The cost of profiling's paged and recurring queries depends on the result, not on the number of customers.
/// </summary>
public sealed class ProfilingPlanTests(Backends backends)
    : PlanTests(backends, "profiling", builder => builder.AddProfiling())
{
    private static readonly Guid _audience = Guid.Parse("019b42c6-8a0e-7c1f-9d9a-5f1e0c3b2a10");

    // Every customer is a member of the audience.
    protected override string Fill => $"""
        insert into customers (customer_id, last_seen_at) select 'c' || i, now() from generate_series(1, {Many}) i;
        insert into orders (order_id, customer_id, placed_at, spent, products)
        select 'o' || customer_id, customer_id, now() - interval '100 days', 100, array['tea'] from customers;
        insert into consents select customer_id, 'marketing', true, now() from customers;
        insert into active_hours (owner, hour, views, carts, searches)
        select 'c:' || customer_id, date_trunc('hour', now()), 1, 1, 0 from customers;
        insert into touched_products select 'c:' || customer_id, 'tea', 1 from customers;
        insert into customer_segments select customer_id, 'Loyal', 1, now() from customers;
        insert into audiences (audience_id, name, purpose, condition, created_by, created_at, filled_at)
        values ('{_audience}', 'All', 'marketing', 'days_inactive >= 60 or interest("tea") > 0', 'test', now(), now());
        insert into audience_members select '{_audience}', customer_id, now() from customers;
        insert into profiles (customer_id, purposes, consents, orders, spent, refunded, last_order_at, views, carts,
            traits, interests)
        select customer_id, array['marketing'], '[]', 1, 100, 0, now() - interval '100 days', 1, 1,
               jsonb_build_object(), jsonb_build_object()
        from customers;
        """;

    [Fact]
    public async Task Active_customers_are_found_without_scanning_all_pending_profiles()
    {
        // All profiles are pending, all customers visited, and a few had other activity.
        await RunAsync($"""
            insert into changed_customers (customer_id, live, visit)
            select customer_id, false, visit from customers cross join unnest(array[false, true]) as visit;
            insert into changed_customers (customer_id, live, visit)
            select customer_id, true, false from customers where substr(customer_id, 2)::int % {Rare} = 0;
            analyze changed_customers;
            """);
        foreach (var due in Enum.GetValues<DueMarks>())
        {
            await AssertCheapAsync<ProfileStore>(profiles => RefreshAsync(profiles, due));
        }

        await AssertCheapAsync<ChangedCustomerStore>(changed => changed.ReadImportStateAsync(default));
    }

    [Fact]
    public async Task A_full_batch_of_customers_reads_only_their_own_hours_and_products()
    {
        await RunAsync("""
            insert into active_hours (owner, hour, views, carts, searches)
            select owner, hour - interval '1 day', 1, 1, 0 from active_hours;
            insert into touched_products select owner, 'milk', 1 from touched_products;
            insert into events (event_id, at, customer_id, name, product_id, quantity, is_in_totals)
            select gen_random_uuid(), now(), substr(owner, 3), 'Product Viewed', product_id, 1, false
            from touched_products;
            analyze active_hours, touched_products, events;
            """);
        string[] batch = [.. Enumerable.Range(1, 500).Select(number => $"c{number}")];
        await using var connection = await Database.OpenConnectionAsync();

        // These tables have twice as many rows as any other.
        await AssertCheapAsync<InterestStore>(store => store.ReadAsync(connection, batch, default), max: Many);
    }

    [Fact]
    public async Task A_buyer_is_read_for_clustering_without_reading_the_others()
    {
        await using var connection = await Database.OpenConnectionAsync();

        await AssertCheapAsync<ClusterStore>(
            async _ => Assert.Single(await BuyerReader.ReadAsync(connection, ["c1"], default)));
    }

    [Fact]
    public async Task A_new_shop_day_rebuilds_all_profiles_once()
    {
        var changed = Get<ChangedCustomerStore>();
        Assert.Equal(Many, await changed.MarkAgedAsync(default));

        // Simulates a restart: nothing in memory records that the work was done.
        Assert.Equal(0, await new ChangedCustomerStore(Database).MarkAgedAsync(default));
        await AssertCheapAsync<ChangedCustomerStore>(again => again.MarkAgedAsync(default));
        await RunAsync("insert into orders values ('next', 'c1', now() + interval '1 day', 1, '{}')");
        Assert.Equal(Many, await changed.MarkAgedAsync(default));
    }

    [Fact]
    public async Task A_customer_is_exported_and_erased_without_reading_the_others()
    {
        await AssertCheapAsync<CustomerExportStore>(
            async held => Assert.Single(await held.ReadProductsAsync("c1", default)));
        await AssertCheapAsync<CustomerListStore>(held => held.ReadAudiencesAsync("c1", default));
        var erased = new SharedTablet("b2", DateTimeOffset.UtcNow).AnnErased with
        {
            CustomerId = "c1",
            AnonymousIds = ["b1"],
        };
        await AssertCheapAsync<MergeStore>(merges => merges.MergeAsync("c2", "c3", default));
        await AssertCheapAsync<MergedProfileStore>(profiles => profiles.ReplaceAsync("c2", false, default));
        await AssertCheapAsync<ErasureStore>(erasure => erasure.DeleteRowsAsync(erased, default));
    }

    [Fact]
    public async Task Page_queries_read_only_the_rows_they_return()
    {
        await AssertCheapAsync<SegmentStore>(store => store.ReadCustomersAsync("Loyal", "c1", Page, default));
        await AssertCheapAsync<SegmentStore>(store => store.HasCustomersAsync("Loyal", default));
        await AssertCheapAsync<ListReader>(store => store.ReadMembersAsync(_audience, "c1", Page, default));
        await AssertCheapAsync<RecipientReader>(
            reader => reader.ReadAsync(new(null, null, "c1", Page, "marketing", true), default));
        await AssertCheapAsync<ScoredCustomerStore>(scored => scored.ReadLastAsync(default));
        await using var connection = await Database.OpenConnectionAsync();
        await AssertCheapAsync<PredictionStore>(
            _ => PredictionStore.ReadCustomersAsync(connection, "c1", Page, default));
        await RunAsync("insert into customers (customer_id) values ('subscriber')");
        await AssertCheapAsync<PredictionStore>(_ => PredictionStore.ReadInputsAsync(
            connection, ["c1", "subscriber"], new ShopMargin(0.4, 1), DateTimeOffset.UtcNow, default));
    }

    [Fact]
    public async Task A_large_campaign_is_paged_and_changed_without_reading_all_its_members()
    {
        var id = Guid.AllBitsSet;
        await RunAsync($"""
            insert into campaigns
            values ('{id}', '{_audience}', 'Offer', now() + '1 day', now() + '2 days', 0.1, 'null', 'test', now());
            analyze campaigns
            """);
        Assert.True(await Get<CampaignMemberStore>().FillNextAsync(default));
        await using var connection = await Database.OpenConnectionAsync();
        AudienceMove[] moves = [new((await Get<AudienceStore>().FindAsync(_audience, default))!, "c1", false, null)];

        await AssertCheapAsync<ListReader>(lists => lists.ReadMembersAsync(id, "c1", Page, default));
        await AssertCheapAsync<ListReader>(lists => lists.ReadMembersAsync(_audience, "c1", Page, default));
        await AssertCheapAsync<CampaignMemberStore>(members => members.FillNextAsync(default));
        await AssertCheapAsync<CampaignMemberStore>(members => members.AnonymiseAsync(connection, "c2", default));
        await AssertCheapAsync<AudienceMemberStore>(
            _ => AudienceMemberStore.MoveAsync(connection, [.. moves], Clock.GetUtcNow(), default));
    }

    [Fact]
    public async Task The_top_customers_of_a_small_segment_are_found_without_reading_the_others()
    {
        await RunAsync($"""
            insert into predictions (
                customer_id, model_version, buys_30_days, buys_90_days, expected_spend, at_risk, made_at)
            select 'c' || i, 1, 0.1, 0.2, i, i, now() from generate_series(1, {Many}) i;
            update customer_segments set segment = 'Few' where substr(customer_id, 2)::int % {Rare} = 0;
            analyze predictions, customer_segments;
            """);
        await AssertCheapAsync<ScoredCustomerStore>(async scored =>
            Assert.Equal(Many / Rare, (await scored.ReadAsync("atRisk", "Few", null, 0, Page, default)).Count));
    }

    [Fact]
    public async Task An_audience_is_filled_in_one_pass_whatever_the_statistics_say()
    {
        await RunAsync("""
            truncate audience_members;
            update profiles set purposes = '{}';
            analyze;
            update profiles set purposes = array['marketing'];
            insert into audiences (audience_id, name, purpose, condition, created_by, created_at)
            values (gen_random_uuid(), 'New', 'marketing', 'orders >= 1', 'test', now());
            insert into audience_members
            select audience_id, customer_id, now() from customers cross join audiences where name = 'New';
            """);
        var clock = Get<AudienceClockStore>();
        var audience = await clock.ReadNewAsync(default);

        var rows = await Plans.MeasureRowsAsync(() => clock.FillAsync(audience!, default));

        Assert.Equal("New", audience!.Name);
        Assert.Contains(rows, node => node.Rows == Many);
        Assert.DoesNotContain(rows, node => node.Node == "Nested Loop");
    }

    [Fact]
    public async Task Counting_orders_as_events_reads_each_order_once()
    {
        await RunAsync("""
            update audiences set condition = 'events_365d("Order Completed") > 0', filled_at = null;
            """);
        var audience = await Get<AudienceClockStore>().ReadNewAsync(default);

        var rows = await Plans.MeasureRowsAsync(() => Get<AudienceClockStore>().FillAsync(audience!, default));

        Assert.InRange(rows.Max(node => node.Rows), Many, 2 * Many);
    }

    [Fact]
    public async Task Event_conditions_follow_the_clock_and_single_customers_without_reading_the_others()
    {
        await RunAsync("""
            insert into events (event_id, at, customer_id, anonymous_id, name, product_id, quantity)
            select gen_random_uuid(), now() - interval '2 days', case when own then customer_id end,
                case when not own then 'b' || customer_id end, 'Product Added', 'tea', 1
            from customers cross join unnest(array[true, false]) own;
            insert into customer_browsers select customer_id, 'b' || customer_id from customers;
            insert into carts select customer_id, now() - interval '2 days', 1, 1, '{tea}', '{1}', '{1}' from customers;
            insert into changed_customers (customer_id, live, visit) values ('c1', true, false);
            update audiences set condition = 'minutes_since_cart > 60 or count_events("Order Completed", "1d") > 0
                or minutes_since("Product Added", "7d", not followed_by("Order Completed", "group")) > 60
                or events_7d("Product Added") > 0 or count_events("Order Completed", group == "tea" and kept > 0) > 0';
            insert into products (product_id, version, name) select customer_id, 1, '' from customers;
            insert into refunds (refund_id, customer_id, order_id, amount)
            select order_id, customer_id, order_id, 1 from orders;
            update events set is_in_totals = false;
            delete from audience_members where customer_id = 'c1';
            analyze;
            """);
        await AssertCheapAsync<ProfileStore>(profiles => RefreshAsync(profiles, DueMarks.News));
        await AssertCheapAsync<EventStore>(events => events.ExportAsync(new("c1"), default));
        await AssertCheapAsync<EventStore>(events => events.PruneAsync(DateTimeOffset.UtcNow.AddDays(-30), default));
        await using var connection = await Database.OpenConnectionAsync();
        var (active, before) = await Get<AudienceMemberStore>().ReadActiveAsync(connection, default);
        await AssertCheapAsync<EventClockStore>(
            clock => clock.MarkAsync(connection, active, before, before.AddMinutes(1), default));
    }

    private static Task RefreshAsync(ProfileStore profiles, DueMarks due) => profiles.RefreshAsync(
        after: "", due, Page, profile => profile, _ => Task.CompletedTask, _ => [], default);
}
