using Ecom.Algorithms.Segmentation;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Reports;

/// <summary>
/// Computes reports over all customers. Cancelled orders and customers who withdrew "profiling" consent are excluded,
/// and refunds are subtracted from spend.
/// </summary>
internal sealed class ReportStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    // Reports read all orders, which takes seconds in a large shop. No storefront page waits for them.
    private const int TimeoutSeconds = 120;

    private const string Refunds =
        "select customer_id, order_id, sum(amount) as amount from reported_refunds group by customer_id, order_id";

    /// <summary>The grid's rows: ranges of days since the last order.</summary>
    public static Bands Recencies { get; } = new(0, 30, 60, 90, 180, 365);

    /// <summary>The grid's columns: ranges of the number of orders.</summary>
    public static Bands Frequencies { get; } = new(1, 2, 3, 5, 10);

    /// <summary>
    /// Returns customers by the period of their first order, with their activity in each later period.
    /// </summary>
    /// <param name="period"><c>month</c> or <c>week</c>.</param>
    /// <param name="periods">
    /// The number of latest cohorts, which is also the number of periods reported for each.
    /// </param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<CohortPeriod>> ReadCohortsAsync(
        string period, int periods, CancellationToken cancellation)
    {
        // Months vary in length, but weeks do not.
        var after = period == "month"
            ? "(extract(year from age(period, cohort)) * 12 + extract(month from age(period, cohort)))::int"
            : "extract(day from period - cohort)::int / 7";
        var sql = $"""
            with own as (
                select customer_id, greatest(0, spent - coalesce(amount, 0)) as spent,
                       date_trunc('{period}', placed_at at time zone @zone) as period
                from reported_orders
                left join ({Refunds}) as back using (customer_id, order_id)
            ), first as (
                select customer_id, min(period) as cohort from own group by customer_id
            )
            select cohort::date as cohort, {after} as after, count(distinct customer_id)::int as customers,
                   count(*)::int as orders, sum(spent)::bigint as spent
            from own
            join first using (customer_id)
            where cohort > date_trunc('{period}', @now at time zone @zone) - @periods * interval '1 {period}'
            group by 1, 2
            order by 1, 2
            """;

        return await ReadAsync<CohortPeriod>(sql, new { periods, zone = Zone, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Returns the customers who ordered in each of the last 24 months.</summary>
    public Task<IReadOnlyList<MonthlyBuyers>> ReadBuyersAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with own as (
                select distinct customer_id, date_trunc('month', placed_at at time zone @Zone)::date as month
                from reported_orders
            )
            select month, (count(*) filter (where is_first))::int as "new",
                   (count(*) filter (where not is_first))::int as "returning"
            from (select month, month = min(month) over (partition by customer_id) as is_first from own) months
            where month > (@now at time zone @Zone) - interval '24 months'
            group by month order by month
            """;

        return ReadAsync<MonthlyBuyers>(Sql, new { Zone, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Returns customer counts and spend by recency and frequency.</summary>
    public Task<IReadOnlyList<GridCell>> ReadGridAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with own as (
                select customer_id, max(placed_at) as last, count(*) as orders, sum(spent) as spent
                from reported_orders
                group by customer_id
            ), back as (
                select customer_id, sum(amount) as amount from reported_refunds group by customer_id
            )
            select greatest(1, width_bucket(
                       floor(extract(epoch from @now - last) / 86400)::bigint, @recencies)) - 1 as recency,
                   width_bucket(orders, @frequencies) - 1 as frequency,
                   count(*)::int as customers, sum(greatest(0, spent - coalesce(amount, 0)))::bigint as spent
            from own
            left join back using (customer_id)
            group by 1, 2
            order by 1, 2
            """;

        return ReadAsync<GridCell>(
            Sql,
            new
            {
                now = clock.GetUtcNow(),
                recencies = Recencies.LowerBounds,
                frequencies = Frequencies.LowerBounds,
            },
            cancellation);
    }

    /// <summary>Returns the value of each segment. Customers without a segment are listed under null.</summary>
    public async Task<IReadOnlyList<SegmentValue>> ReadSegmentsAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            with own as (
                select customer_id, count(*) as orders, sum(spent) as spent,
                       coalesce(
                           sum(greatest(0, spent - coalesce(amount, 0)))
                               filter (where placed_at > @now - interval '90 days'),
                           0) as lately
                from reported_orders
                left join ({Refunds}) as back using (customer_id, order_id)
                group by customer_id
            ), back as (
                select customer_id, sum(amount) as amount from reported_refunds group by customer_id
            )
            select segment, count(*)::int as customers, sum(orders)::int as orders,
                   sum(greatest(0, spent - coalesce(amount, 0)))::bigint as spent, sum(lately)::bigint as spent_90_days
            from own
            left join back using (customer_id)
            left join customer_segments using (customer_id)
            group by segment
            order by 4 desc, 1
            """;

        var segments = await ReadAsync<SegmentValue>(Sql, new { now = clock.GetUtcNow() }, cancellation);
        return [.. segments.Select(one => one with { Description = SegmentNames.Describe(one.Segment) })];
    }

    /// <summary>
    /// Returns the products of first orders with the number of buyers who ordered again in time. Only first orders that
    /// are old enough are counted.
    /// </summary>
    /// <param name="days">The number of days allowed for a second order.</param>
    /// <param name="minBuyers">The minimum number of buyers for a product to be listed.</param>
    /// <param name="cancellation">Cancels the query.</param>
    /// <returns>The totals for all first orders, with a null product id, followed by the products.</returns>
    public Task<IReadOnlyList<FirstProduct>> ReadSecondOrdersAsync(
        int days, int minBuyers, CancellationToken cancellation)
    {
        const string Sql = """
            with own as (
                select customer_id, order_id, placed_at,
                       row_number() over (partition by customer_id order by placed_at, order_id) as place,
                       lead(placed_at) over (partition by customer_id order by placed_at, order_id) as next
                from reported_orders
            ), first as (
                select order_id, coalesce(next <= placed_at + @days * interval '1 day', false) as again
                from own
                where place = 1 and placed_at <= @now - @days * interval '1 day'
            )
            select null as product_id, null as name, count(*)::int as buyers,
                   count(*) filter (where again)::int as again
            from first
            union all
            select product_id, name, buyers, again
            from (
                select product_id, count(*)::int as buyers, count(*) filter (where again)::int as again
                from first
                join orders using (order_id)
                cross join lateral (select distinct unnest(products) as product_id) bought
                group by product_id
                having count(*) >= @minBuyers
            ) by_product
            left join products using (product_id)
            where is_charge is not true
            """;

        return ReadAsync<FirstProduct>(Sql, new { days, minBuyers, now = clock.GetUtcNow() }, cancellation);
    }

    private string Zone => shop.TimeZone.Id;

    private async Task<IReadOnlyList<T>> ReadAsync<T>(string sql, object values, CancellationToken cancellation)
    {
        return await database.QueryAsync<T>(sql, values, cancellation, timeoutSeconds: TimeoutSeconds);
    }
}

/// <summary>The counts for first orders that contain a product.</summary>
/// <param name="ProductId">The product id, or null for the totals of all first orders.</param>
/// <param name="Name">The product name, or null if it is unknown.</param>
/// <param name="Buyers">The number of customers whose first order contained the product.</param>
/// <param name="Again">The number of those customers who ordered again in time.</param>
internal sealed record FirstProduct(string? ProductId, string? Name, int Buyers, int Again);
