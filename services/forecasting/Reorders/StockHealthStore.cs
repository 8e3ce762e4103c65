using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Compares stock with expected sales.</summary>
internal sealed class StockHealthStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>An SQL expression on a forecast: its mean daily demand over the next four weeks.</summary>
    public const string ExpectedPerDay = "next28_days / nullif(least(28, cardinality(point)), 0)";

    // Class A earns the first 80 % of the coming year's revenue, and class B the next 15 %.
    private const string Classified = """
        with ranked as (
            select product_id, state, under_way, late_units, expected_per_day, days_of_cover, runs_out_on, order_by,
                   excess_units, unit_cost as unit_value, revenue_at_risk,
                   coalesce(net_per_day, expected_per_day) as net_per_day,
                   coalesce(net_revenue_at_risk, revenue_at_risk) as net_revenue_at_risk,
                   (sum(year_revenue) over (order by year_revenue desc, product_id) - year_revenue)
                       / nullif(sum(year_revenue) over (), 0) as share_before
            from stock_summaries
        ), classified as (
            select ranked.*, name, category, supplier, stock, back_orders, proposed_quantity,
                   case when share_before < 0.8 then 'A' when share_before < 0.95 then 'B' else 'C' end as abc_class,
                   float8smaller(stock::float8 * unit_value, 9e18)::bigint as stock_value,
                   float8smaller(excess_units::float8 * unit_value, 9e18)::bigint as excess_value,
                   case when stock <= 0 then expected_per_day / 86400.0 * extract(epoch from @now - greatest(
                       out_at, timestamptz_smaller(available_from, @now), (
                           select max(placed_at) from demand_lines
                           where product_id = products.product_id and day >= coalesce(out_at, told_at)::date))) end
                       as units_lost
            from ranked
            join products using (product_id)
            left join supply using (product_id)
            left join (
                select product_id, max(quantity) as proposed_quantity from reorder_proposals
                where state = 'open' group by product_id) as proposed using (product_id)
            left join stock_outs on stock_outs.product_id = products.product_id and back_at is null
            where state is not null and stock is not null
        )
        """;

    private const string Matches = $"""
        {StockFilter.Matches} and (@AbcClass is null or abc_class = @AbcClass)
        and (@category is null or {StockStore.InCategory}) and (@Late is null or (late_units > 0) = @Late)
        """;

    private const string WorstFirst = """
        array_position(@states, state), revenue_at_risk desc nulls last, excess_value desc nulls last,
        coalesce(units_lost, stock) desc
        """;

    /// <summary>All states, most urgent first.</summary>
    public static IReadOnlyList<string> States { get; } =
        ["out_of_stock", "low", "overstock", "unsold", "healthy", "not_restocked"];

    public static SortFields<string> SortFields { get; } = new(
        ("name", "lower(name)"),
        ("stock", "stock"),
        ("underWay", "under_way"),
        ("expectedPerDay", "expected_per_day"),
        ("daysOfCover", "days_of_cover"),
        ("unitsLost", "units_lost"),
        ("runsOutOn", "runs_out_on"),
        ("orderBy", "order_by"),
        ("abcClass", "abc_class"),
        ("stockValue", "stock_value"),
        ("excessValue", "excess_value"),
        ("revenueAtRisk", "revenue_at_risk"),
        ("netRevenueAtRisk", "net_revenue_at_risk"));

    /// <summary>Returns a page of the products on sale whose stock is known, by default worst first.</summary>
    public async Task<IReadOnlyList<StockHealth>> ReadAsync(
        StockFilter filter, int skip, int count, CancellationToken cancellation) =>
        await database.QueryAsync<StockHealth>(
            $"""
            {Classified}
            select * from classified where {Matches}
            order by {(filter.Sort is { } sort ? SortFields.ToSql(sort) : WorstFirst)}, product_id
            offset @skip limit @count
            """,
            GetArguments(filter, skip, count),
            cancellation);

    public Task<List<StockTotal>> SumAsync(StockFilter filter, CancellationToken cancellation) =>
        database.QueryAsync<StockTotal>(
            $"""
            {Classified}
            select state, count(*) as products, sum(stock) as units,
                   least(coalesce(sum(stock_value), 0), 9e18)::bigint as stock_value,
                   least(coalesce(sum(excess_value), 0), 9e18)::bigint as excess_value,
                   least(coalesce(sum(revenue_at_risk), 0), 9e18)::bigint as revenue_at_risk,
                   least(coalesce(sum(net_revenue_at_risk), 0), 9e18)::bigint as net_revenue_at_risk,
                   count(*) filter (where stock > 0 and stock_value is null) as products_without_cost,
                   count(proposed_quantity) as proposals,
                   least(coalesce(sum(net_revenue_at_risk) filter (where proposed_quantity > 0), 0), 9e18)::bigint
                       as proposals_net_revenue_at_risk
            from classified where {Matches}
            group by state order by array_position(@states, state)
            """,
            GetArguments(filter),
            cancellation);

    private object GetArguments(StockFilter filter, int skip = 0, int count = 0) => new
    {
        filter.State,
        filter.Supplier,
        filter.Search,
        filter.AbcClass,
        category = filter.Category,
        filter.Late,
        states = States.ToArray(),
        skip,
        count,
        now = clock.GetUtcNow(),
    };
}
