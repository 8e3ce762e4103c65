using Ecom.Analytics;
using Ecom.Analytics.Messages;
using Ecom.Analytics.Sales;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Analytics.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

public sealed class SalesWriterPlanTests(Backends backends)
    : PlanTests(backends, "analytics", builder => builder.AddAnalytics())
{
    // Half of the orders belong to one customer, and all are of one product, which has a long history.
    protected override string Fill => $$"""
        insert into sales (occurred_at, day, kind, order_id, customer_id, anonymous_id, customer_type)
        select timestamptz '2026-01-01' + make_interval(secs => i), '2026-01-01', 'order', 'o' || i,
            case when i % 2 = 0 then 'till' else 'c' || i end, 'b' || i,
            case when i % 2 = 0 and i > 2 then 'returning' else 'new' end
        from generate_series(1, {{Many}}) i;
        insert into sale_lines (sale_id, day, kind, product_id, costed_at)
        select sale_id, day, kind, 'tea', occurred_at from sales;
        insert into orders select order_id, '{}' from sales;
        insert into customers select 'c' || sale_id, 'loyal', occurred_at from sales;
        insert into product_history (product_id, version, changed_at, cost, active)
        select 'tea', sale_id, occurred_at, sale_id, true from sales
        """;

    [Fact]
    public async Task Messages_read_only_the_rows_that_they_concern()
    {
        var now = AnalyticsFixture.Now;
        object[] messages =
        [
            Order("next", "till", now, Line("tea", 100)),
            Order("first", "till", now.AddYears(-1), Line("tea", 100)),
            Refund("r", "o7", now, 100),
            Product("tea", now, Many + 1, cost: 5),
            Segment("lost", now, "c1"),
            Identified("c1", now, "b3") with { MergedId = "c5" },
        ];

        await AssertCheapAsync<SalesWriter>(sales => sales.WriteAsync(messages, default));
        await using var connection = await Database.OpenConnectionAsync();
        await AssertCheapAsync<SalesErasureStore>(sales => sales.EraseAsync(connection, Erased("c9", now), default));
    }
}
