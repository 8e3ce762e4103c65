using Ecom.Analytics;
using Ecom.Analytics.Stats;
using Ecom.Analytics.Stats.Blocks;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class StatsPlanTests(Backends backends)
    : PlanTests(backends, "analytics", builder => builder.AddAnalytics())
{
    protected override string Fill => $"""
        insert into sales (occurred_at, day, kind)
        select now(), date '2026-11-20' - n / 100, 'order' from generate_series(1, {Many}) n;
        insert into sale_lines (sale_id, day, kind, product_id) select sale_id, day, kind, 'mug' from sales;
        insert into visits (started_at, ended_at, day) select now(), now(), day from sales;
        insert into stale_days (day, source) select '2026-11-19', unnest(array['sales', 'lines', 'visits'])
        """;

    [Fact]
    public async Task Reports_and_rebuilds_read_only_the_rows_of_stale_days()
    {
        var year = new Period(new DateOnly(2026, 1, 1), new DateOnly(2026, 12, 31));

        await AssertCheapAsync<StatsReader>(stats => stats.ReadAsync(new(year, Metric.All), default));
        await AssertCheapAsync<StatsReader>(
            stats => stats.ReadAsync(new(year, [Metric.Orders]) { By = Dimension.Product }, default));
        await AssertCheapAsync<StatsReader>(stats => stats.ReadOrderDaysAsync(default));
        await AssertCheapAsync<BlockWriter>(blocks => blocks.RebuildAsync(year.To, default, default, default));
    }
}
