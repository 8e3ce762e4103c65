using Ecom.Analytics;
using Ecom.Analytics.Alerts;
using Ecom.Analytics.Changes;
using Ecom.Analytics.Stats;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class ChangePlanTests(Backends backends)
    : PlanTests(backends, "analytics", builder => builder.AddAnalytics())
{
    // Every six hours, one product is sold, viewed and repriced.
    protected override string Fill => $"""
        insert into sales (occurred_at, received_at, day, kind)
        select at, at, at, 'order'
        from generate_series(1, {Many}) i, lateral (select timestamptz '2026-11-20' - i * interval '6 hours') t (at);
        insert into product_history (product_id, version, changed_at, price, active)
        select 'tea', {Many} - sale_id, occurred_at, sale_id, true from sales;
        insert into daily_product_views (day, product_id, views, carts) select day, sale_id, 1, 0 from sales
        """;

    [Fact]
    public async Task Only_the_compared_days_are_read()
    {
        var week = new Period(new(2026, 11, 1), new(2026, 11, 7));

        await AssertCheapAsync<AlertStore>(alerts => alerts.CountOrdersAsync(AnalyticsFixture.Now, default));
        await AssertCheapAsync<HistoryReader>(history => history.CountViewsAsync(week, default));
        await AssertCheapAsync<HistoryReader>(
            history => history.ReadOffersAsync(new(week, week), new() { ["tea"] = 1 }, default));
    }
}
