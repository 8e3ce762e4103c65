using Ecom.Contracts.Recommendations;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Orders;
using Ecom.Messaging;
using Ecom.Recommendation;
using Ecom.Recommendation.Behaviour;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Privacy;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Ratings;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Rollouts;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Visitors;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>
/// The cost of recommendation's paged, recurring and per-message queries depends on the result, not on the number of
/// visitors, responses and outcomes.
/// </summary>
public sealed class RecommendationPlanTests(Backends backends)
    : PlanTests(backends, "recommendation", builder => builder.AddRecommendation())
{
    private const int Waiting = 10;

    private static readonly ResponseId _responseId = new()
    {
        Placement = "home", ModelVersion = 1, Experiment = 1, Arm = 1, Unit = 7, ServedAt = DateTimeOffset.UtcNow,
    };

    // Customers with one browser each, who clicked on a recommendation. The newest outcomes are not counted yet.
    protected override string Fill => $$"""
        insert into products (product_id, version, name, active, updated_at)
        select 'p' || i, 1, 'Tea', true, now() - make_interval(secs => i) from generate_series(1, {{Many}}) i;
        insert into product_days (product_id, day, orders, carts, views)
        select 'p' || i % 20, current_date - i / 20, 1, 1, 1 from generate_series(1, 7200) i;
        insert into sign_ins select 'b' || i, now(), 'c' || i from generate_series(1, {{Many}}) i;
        insert into identities select 'b' || i, 'c' || i from generate_series(1, {{Many}}) i;
        insert into visitor_products (visitor, product_id, bought, last_at, rating, rated_at)
        select visitor, 'p' || i, true, now(), 5, now()
        from generate_series(1, {{Many}}) i, unnest(array['c:c' || i, 'a:b' || i]) as visitor;
        insert into segments (name) values ('Loyal');
        insert into visitor_segments select 'c:' || customer_id, 1, now() from identities;
        insert into bought_orders (order_id, visitor, products)
        select 'o' || customer_id, 'c:' || customer_id, array['p1'] from identities;
        insert into refunds select order_id, gen_random_uuid(), products, '{1}', 1 from bought_orders;
        insert into visitor_searches select visitor, null, 'tea', false, now() from visitor_products;
        insert into baskets (day, products) select current_date - i / {{Many / 200}}, array['p1', 'p2']
        from generate_series(1, {{Many}}) i;
        insert into generations (model_version, trainer, artefact_path, artefact_sha256, state)
        select i, 'als', '', '',
               case when i = {{Many}} then 'current' when i > {{Many}} - 3 then 'kept' else 'dropped' end
        from generate_series(1, {{Many}}) i;
        insert into rollouts (version, previous_version, promotion, promoted_at, state, verdict, share, max_hours,
                              loss_to_detect, ended_at)
        select i, i - 1, '{}', now(), 'completed', '', 0.2, 168, 0.2, now() from generate_series(1, {{Many}}) i;
        insert into rollout_visitors select 1, i, true from generate_series(1, {{Many}}) i;
        insert into changes (kind, subject, version, action, changed_by, changed_at)
        select 'placement', 'p' || i % 100, i, 'set', 'test', now() from generate_series(1, {{Many}}) i;
        insert into rules (version, state, body, changed_by, changed_at)
        select 1, case when i % {{Rare}} = 0 then 'active' else 'retired' end, '{}', 'test', now()
        from generate_series(1, {{Many}}) i;
        insert into experiments (name, version, state, body, started_at, changed_by, changed_at)
        values ('past', 1, 'stopped', '{"placement": "home"}', now() - interval '300 days', 'test', now()),
               ('now', 1, 'running', '{"placement": "home", "arms": [{}, {}]}', now(), 'test', now());
        insert into exposures (experiment, unit, arm, first_at, answers)
        select 1, i, 0, now() - interval '300 days', 1 from generate_series(1, {{Many}}) i;
        insert into exposures (experiment, unit, arm, first_at, answers) values (2, 7, 0, now(), 1);
        insert into control_group_orders select experiment, unit, first_at, 500 from exposures;
        insert into answer_hours (hour, placement, model_version, experiment, arm, answers)
        select date_trunc('hour', now()) - make_interval(hours => i / {{Many / 5000}}), 'p' || i % {{Many / 5000}},
               1, 0, 0, 1000
        from generate_series(1, {{Many}}) i;
        insert into measurements
        select 1, hour - interval '1 day', hour, 4000 from answer_hours
        where placement = 'p0' and extract(hour from hour) = 0;
        insert into answer_touches (answer_id, product_id, customer_id, anonymous_id, clicked, carted, first_at)
        select '0193e000000070008' || lpad(i::text, 15, '0') || '.home.1', 'p' || i % 20, 'c' || i, 'b' || i, true,
               false, now() - interval '1 hour'
        from generate_series(1, {{Many}}) i;
        insert into outcome_events (event_id, product_id, kind, answer_id, customer_id, anonymous_id, occurred_at,
            recorded_at, counted, amount)
        select gen_random_uuid(), 'p' || i % 20, 'buy', null, 'c' || i, 'b' || i, now(),
               now() - make_interval(secs => 10 + i), i > {{Waiting}}, 500
        from generate_series(1, {{Many}}) i;
        insert into answer_samples (answer_id, served_at, placement, customer_id, anonymous_id, shown, candidates)
        select 'x' || i, now() - make_interval(secs => i * 20000.0 / {{Many}}), 'home', 'c' || i, 'b' || i,
               array['p1'], array['p1']
        from generate_series(1, {{Many}}) i;
        insert into shown_products select current_date - i / {{Many / 200}}, 'home', 1, 0, 0, 'p' || i % {{Many / 200}}
        from generate_series(1, {{Many}}) i;
        """;

    [Fact]
    public async Task List_queries_read_only_the_rows_they_return()
    {
        await AssertCheapAsync<ChangeStore>(store => store.ListAsync("placement", "p1", Page, default));
        await AssertCheapAsync<RuleStore>(store => store.ReadAllAsync(Page, default));
        await AssertCheapAsync<SampleCustomerStore>(store => store.ReadAsync(default));
        await AssertCheapAsync<GenerationStore>(store => store.ReadAllAsync(Page, default));
        await AssertCheapAsync<RolloutStore>(store => store.ListAsync(0, Page, default));
        var week = DateTimeOffset.UtcNow - SampleStore.Retention;
        await AssertCheapAsync<SampleStore>(store => store.ReadAsync([], week, Page, default));
        await AssertCheapAsync<SampleStore>(store => store.ReadAsync(["home"], week, Page, default));
    }

    [Fact]
    public async Task Polling_for_work_does_not_scan_the_responses()
    {
        var now = DateTimeOffset.UtcNow;
        await AssertCheapAsync<ChangeStore>(store => store.ReadNewestAsync(default));
        await AssertCheapAsync<RuleStore>(store => store.ReadActiveAsync(default));
        await AssertCheapAsync<CatalogueStore>(store => store.ReadChangedAsync(now.AddMinutes(-1), default));
        await AssertCheapAsync<CatalogueStore>(store => store.ReadAsync(["p1", "p2"], default));
        await AssertCheapAsync<PopularityStore>(store => store.ReadSalesAsync(28, default));
        await AssertCheapAsync<GenerationStore>(store => store.DropOldAsync(default));
        await AssertCheapAsync<GenerationStore>(store => store.ReadRequestedAsync(default));
        await AssertCheapAsync<GenerationStore>(store => store.ReadCurrentAsync(default));
        await AssertCheapAsync<GenerationStore>(store => store.RequestRefreshAsync(default));
        await AssertCheapAsync<GenerationStore>(store => store.ReadForRolloutAsync(1, default));
        await AssertCheapAsync<RolloutStore>(store => store.FindRunningAsync(default));
        await AssertCheapAsync<RolloutStore>(store => store.RequestListsAsync(default));
        await AssertCheapAsync<BasketStore>(store => store.ReadNewestAsync(default));
        await AssertCheapAsync<PopularityStore>(store => store.ReadPopularAsync(28, Page, default));
        await AssertCheapAsync<PopularityStore>(store => store.ReadDemandAsync(28, default));
        var running = Assert.Single(await Get<ExperimentStore>().ReadRunningAsync(default));
        await AssertCheapAsync<ExposureStore>(store => store.CountAsync(running, now, default));
        await AssertCheapAsync<MetricStore>(store => store.SumSalesAsync(new() { From = now.AddHours(-2) }, default));
    }

    [Fact]
    public async Task Outcomes_are_counted_without_scanning_those_of_other_visitors()
    {
        var counted = 0;
        await AssertCheapAsync<OutcomeStore>(async store => counted = (await store.CountAsync(default)).Events);
        Assert.Equal(Waiting, counted);
    }

    [Fact]
    public async Task Old_rows_are_found_without_scanning_newer_ones()
    {
        await AssertCheapAsync<BasketStore>(store => store.PruneAsync(default));
        await AssertCheapAsync<ActivityStore>(store => store.PruneAsync(DateTimeOffset.UtcNow.AddDays(-7), default));
        await AssertCheapAsync<OrderStore>(store => store.PruneAsync(default));
        await AssertCheapAsync<PopularityStore>(store => store.PruneAsync(default));
        await AssertCheapAsync<OutcomeRetentionStore>(store => store.PruneAsync(default));
        await AssertCheapAsync<SampleStore>(store => store.PruneAsync(DateTimeOffset.UtcNow.AddDays(-7), default));
    }

    [Fact]
    public async Task Visitor_queries_do_not_scan_other_visitors()
    {
        var since = DateTimeOffset.UtcNow.AddDays(-7);
        var now = DateTimeOffset.UtcNow;
        await AssertCheapAsync<VisitorStore>(store => store.ReadAfterAsync("c:c1", since, Page, default));
        await AssertCheapAsync<VisitorStore>(store => store.ReadAsync(["c:c1", "a:b1"], since, default));
        await AssertCheapAsync<PurchaseStore>(store => store.ReadBuyersAsync(Page, default));
        await AssertCheapAsync<CustomerExportStore>(store => store.ExportAsync(new("nobody"), default));
        await AssertCheapAsync<RatingStore>(store => store.ReadRatingsAsync("c:c1", default));
        await AssertCheapAsync<VisitorStore>(store => store.HideAsync("c:c1", "p1", true, now, default));
        await AssertCheapAsync<VisitorStore>(store => store.RecordAsync(
            new VisitorUpdate(Entry())
            {
                Interactions = [new ProductInteraction("c:c1", "p1", ProductAction.Bought, now)],
                Days = [new ProductDay("p1", DateOnly.FromDateTime(now.UtcDateTime)) { Orders = 1, Visitor = "c:1" }],
                Carts = [new ViewedCart("c:c1", ["p2"], now)],
                Basket = new Basket("new", "c:c1", DateOnly.FromDateTime(now.UtcDateTime), ["p1", "p2"]),
            },
            default));
        var order = RecommendationHost.Order("c1", null, now, ("p1", 5)) with { OrderId = "new" };
        foreach (var change in (object[])[SampleOrder.Cancel(order), SampleOrder.Replace(order)])
        {
            await AssertCheapAsync<OrderChangeStore>(store => store.ApplyAsync([new(Entry(), "new", change)], default));
        }

        await AssertCheapAsync<BrowserLinkStore>(
            store => store.AddAsync(Entry(), "c1", "b2", DateTimeOffset.UtcNow, default));
        await AssertCheapAsync<BrowserLinkStore>(
            store => store.MergeAsync([("a:b2", DateTimeOffset.MinValue), ("c:c1", default)], default));
        await AssertCheapAsync<SegmentStore>(store => store.AssignAsync(
            Entry(), new Dictionary<string, string?> { ["c1"] = "New" }, now, default));
        await AssertCheapAsync<OutcomeStore>(store => store.RecordAsync(
            [
                new OutcomeEvent
                {
                    EventId = Guid.NewGuid(), ProductId = "p1", Kind = "cart", CustomerId = "c1", OccurredAt = now,
                },
            ],
            default));
        await AssertCheapAsync<ResponseStore>(store => store.PublishAsync(
            Guid.NewGuid(),
            [
                new ServedResponse
                {
                    Message = new ServedRecommendation
                    {
                        RecommendationId = _responseId.Write(),
                        Placement = "home",
                        CustomerId = "c1",
                        ProductIds = ["p1"],
                        Source = "personal",
                        ServedAt = now,
                    },
                    Id = _responseId,
                    AnonymousId = "b1",
                    Degraded = false,
                    Elapsed = TimeSpan.Zero,
                    Candidates = ["p1"],
                },
            ],
            default));
        await AssertCheapAsync<SharedBrowserErasureStore>(
            erasure => erasure.EraseAsync(new SharedTablet("b2", DateTimeOffset.UtcNow).AnnErased, default));
        await AssertCheapAsync<MergeStore>(merges => merges.MergeAsync("c2", "c3", default));
        await AssertCheapAsync<VisitorStore>(store => store.EraseAsync("c1", ["b1"], default));
        await AssertCheapAsync<OutcomeStore>(store => store.EraseAsync(["c:c1", "a:b1"], default));
        await AssertCheapAsync<RolloutVisitorStore>(store => store.EraseAsync(["c:c1", "a:b1"], default));
        await AssertCheapAsync<SampleStore>(store => store.EraseAsync(["c:c1", "a:b1"], default));
        await AssertCheapAsync<ExposureStore>(store => store.EraseAsync(["c:c1", "a:b1"], default));
    }

    private static InboxEntry Entry() => new("test", Guid.NewGuid());
}
