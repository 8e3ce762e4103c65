using Ecom.Profiling.Reports;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>
/// What all customers did together, from the tables of profiles. Cancelled orders count nowhere; what was sent back is
/// taken off where a customer's money is summed up. Whoever withdrew "profiling" is in none of it.
/// </summary>
internal sealed class ReportStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    // Reports read all orders: a large shop's take seconds, and no page waits for them.
    private const int TimeoutSeconds = 120;

    private const string Refunds =
        "select customer_id, order_id, sum(amount) as amount from reported_refunds group by customer_id, order_id";

    /// <summary>Days since the last order of each row of the grid.</summary>
    public static Bands Recencies { get; } = new(0, 30, 60, 90, 180, 365);

    /// <summary>Orders of each column of the grid.</summary>
    public static Bands Frequencies { get; } = new(1, 2, 3, 5, 10);

    /// <summary>Customers by the period of their first order, with what they did in each period after it.</summary>
    /// <param name="period"><c>month</c> or <c>week</c>.</param>
    /// <param name="periods">Latest cohorts, each followed for as many periods.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<CohortPeriod>> ReadCohortsAsync(
        string period, int periods, CancellationToken cancellation)
    {
        // Months are of different length, weeks are not.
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

    /// <summary>How recently and how often customers ordered, and what they spent.</summary>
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
                recencies = Recencies.Lowest,
                frequencies = Frequencies.Lowest,
            },
            cancellation);
    }

    /// <summary>What each segment is worth; customers without a segment stand under null.</summary>
    public Task<IReadOnlyList<SegmentValue>> ReadSegmentsAsync(CancellationToken cancellation)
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

        return ReadAsync<SegmentValue>(Sql, new { now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>
    /// Products of first orders, with how many of their buyers ordered again in time; only of those who had the time.
    /// </summary>
    /// <param name="days">Time for a second order.</param>
    /// <param name="fewest">Buyers that a product needs to be listed.</param>
    /// <param name="cancellation">Stops the query.</param>
    /// <returns>All first orders first, under no product.</returns>
    public Task<IReadOnlyList<FirstProduct>> ReadSecondOrdersAsync(
        int days, int fewest, CancellationToken cancellation)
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
                having count(*) >= @fewest
            ) by_product
            left join products using (product_id)
            """;

        return ReadAsync<FirstProduct>(Sql, new { days, fewest, now = clock.GetUtcNow() }, cancellation);
    }

    private string Zone => shop.TimeZone.Id;

    private async Task<IReadOnlyList<T>> ReadAsync<T>(string sql, object values, CancellationToken cancellation)
    {
        return await database.QueryAsync<T>(sql, values, cancellation, timeoutSeconds: TimeoutSeconds);
    }
}

/// <summary>What customers of one first period did in a later one.</summary>
/// <param name="Cohort">First day of the period of their first order.</param>
/// <param name="After">Periods since then; 0 is the first one.</param>
/// <param name="Customers">Those who ordered in it.</param>
/// <param name="Orders">Their orders in it.</param>
/// <param name="Spent">What they paid for these and did not get back, minor units of the base currency.</param>
internal sealed record CohortPeriod(DateOnly Cohort, int After, int Customers, int Orders, long Spent);

/// <summary>Customers of one recency and frequency.</summary>
/// <param name="Recency">Row, from 0: the latest.</param>
/// <param name="Frequency">Column, from 0: a single order.</param>
/// <param name="Customers">How many they are.</param>
/// <param name="Spent">What they spent and did not send back, minor units of the base currency.</param>
internal sealed record GridCell(int Recency, int Frequency, int Customers, long Spent);

/// <summary>What a segment is worth. Money is in minor units of the base currency.</summary>
/// <param name="Segment">Its name; null for customers without one.</param>
/// <param name="Customers">Those who ordered.</param>
/// <param name="Orders">All their orders.</param>
/// <param name="Spent">What they spent and did not send back.</param>
/// <param name="Spent90Days">The same of their orders of the last 90 days.</param>
internal sealed record SegmentValue(string? Segment, int Customers, int Orders, long Spent, long Spent90Days);

/// <summary>First orders with a product.</summary>
/// <param name="ProductId">The product; null for all first orders.</param>
/// <param name="Name">Its name; null if unknown.</param>
/// <param name="Buyers">Customers whose first order had it.</param>
/// <param name="Again">Those of them who ordered again in time.</param>
internal sealed record FirstProduct(string? ProductId, string? Name, int Buyers, int Again);
