using Ecom.Analytics;
using Ecom.Analytics.Privacy;
using Ecom.Analytics.Timeline;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class TimelinePlanTests(Backends backends)
    : PlanTests(backends, "analytics", builder => builder.AddAnalytics())
{
    protected override string Fill => $"""
        insert into visits (started_at, ended_at, day, anonymous_id, customer_id)
        select at, at, at, 'b' || i / 4, case when i % 2 = 0 then 'c' || i / 4 end
        from generate_series(1, {Many}) i, lateral (select timestamptz '2026-11-20' - i * interval '1 hour') t (at);
        insert into sign_ins select anonymous_id, started_at, customer_id from visits where customer_id is not null;
        insert into searches (visit_id, searched_at, day, term, customer_id, anonymous_id)
        select visit_id, started_at, day, 'mug', customer_id, anonymous_id from visits;
        insert into sales (occurred_at, day, kind, order_id, customer_id, anonymous_id, visit_id)
        select ended_at, day, 'order', visit_id, customer_id, anonymous_id, visit_id from visits;
        insert into sale_lines (sale_id, day, kind, product_id, units) select sale_id, day, kind, 'mug', 1 from sales
        """;

    [Fact]
    public async Task A_person_is_read_and_erased_without_reading_the_others()
    {
        var now = AnalyticsFixture.Now;

        await AssertCheapAsync<ActivityReader>(activity => activity.ReadOrderAsync("8", default));
        await AssertCheapAsync<ActivityReader>(activity => activity.ReadSalesAsync("c2", now, Page, default));
        await AssertCheapAsync<ActivityReader>(activity => activity.ReadVisitsAsync("c2", now, Page, default));
        await AssertCheapAsync<ActivityReader>(one => one.ReadVisitsBeforeAsync("8", "c2", "b2", now, default));
        await AssertCheapAsync<ActivityReader>(one => one.ReadVisitsBeforeAsync("9", null, "b2", now, default));
        await AssertCheapAsync<ActivityReader>(activity => activity.ReadSearchesAsync("c2", default));
        await AssertCheapAsync<ErasureStore>(store => store.EraseAsync(ShopMessages.Erased("c2", now, "b2"), default));
    }
}
