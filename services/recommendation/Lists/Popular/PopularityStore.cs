using Ecom.Recommendation.Visitors;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Lists.Popular;

/// <summary>Reads the demand for product groups from the table <c>product_days</c>.</summary>
internal sealed class PopularityStore(NpgsqlDataSource database)
{
    private const string Weight = "@OrderWeight * orders + @CartWeight * carts + views";

    // The visitors of each day. Cancelled orders may be the repeated ones, so only the larger number is subtracted.
    private const string Counted = """
        cancelled as materialized (
            select product_id, coalesce(day, (recorded_at at time zone 'utc')::date) as day, count(*) as cancellations
            from bought_orders cross join unnest(products) as product_id
            where cancelled
            group by 1, 2
        ),
        counted as (
            select product_id, (select max(day) from product_days) - day as age,
                greatest(orders - greatest(repeat_orders, cancellations), 0) as orders,
                carts - repeat_carts as carts, views - repeat_views as views
            from product_days left join cancelled using (product_id, day)
            where day > (select max(day) from product_days) - @days
        )
        """;

    // Like group_of, without the cost of a function call for each product.
    private const string Group =
        "coalesce((select group_id from products p where p.product_id = totals.product_id), product_id)";

    private const int BatchSize = 5_000;

    /// <summary>
    /// Returns the groups with the highest weight in the days up to the newest event. Groups without events come
    /// last.
    /// </summary>
    public async Task<IReadOnlyList<ListItem>> ReadPopularAsync(int days, int count, CancellationToken cancellation)
    {
        const string Sql = $"""
            with {Counted}, totals as (
                select product_id, sum({Weight}) as weight
                from counted
                group by product_id
            ),
            wanted as (
                select {Group} as product_id, sum(weight)::float4 as score
                from totals
                group by 1
                having sum(weight) > 0
            ),
            best as (
                select product_id, score
                from (select * from wanted order by score desc, product_id offset 0) ranked
                where has_active_product(product_id)
                order by score desc, product_id
                limit @count
            )
            select product_id, score from best
            union
            (select coalesce(group_id, product_id), 0
             from products
             where active and listed and coalesce(group_id, product_id) not in (select product_id from wanted)
             order by product_id
             limit @count - (select count(*) from best))
            order by score desc, product_id
            """;

        return await ReadAsync(Sql, new { days, count, Demand.OrderWeight, Demand.CartWeight }, cancellation);
    }

    /// <summary>Returns the daily demand of the most wanted groups, for at least the given days.</summary>
    public async Task<Demand> ReadDemandAsync(int days, CancellationToken cancellation)
    {
        const string Sql = $"""
            with {Counted}, daily as (
                select {Group} as product_id, age, sum(orders) as orders, sum(carts) as carts, sum(views) as views
                from counted totals
                group by 1, 2
            ),
            ranked as (
                select product_id, array_agg(age) as ages, array_agg(({Weight})::float4) as weights,
                    greatest(
                        sum(orders) filter (where age < @WeekDays), sum(carts) filter (where age < @WeekDays),
                        sum(views) filter (where age < @WeekDays), 0)::bigint as week_visitors
                from daily
                group by product_id
                order by sum(({Weight})::float8 / (1 + age)) desc, product_id
                offset 0
            )
            select * from ranked where not exists (select from products) or has_active_product(product_id)
            limit @MaxGroups
            """;
        days = Math.Max(days, Demand.TrendDays);
        var groups = await database.QueryAsync<GroupDemand>(
            Sql, new { days, Demand.OrderWeight, Demand.CartWeight, Demand.WeekDays, Demand.MaxGroups }, cancellation);
        return new Demand([.. groups.OrderBy(group => group.ProductId, StringComparer.Ordinal)]);
    }

    /// <summary>Returns the buyers of each product or variant in the days up to the newest event.</summary>
    public Task<IReadOnlyList<ListItem>> ReadSalesAsync(int days, CancellationToken cancellation)
    {
        const string Sql = $"""
            with {Counted}
            select product_id, sum(orders)::float4 as score
            from counted
            where orders <> 0
            group by product_id
            """;

        return ReadAsync(Sql, new { days }, cancellation);
    }

    /// <summary>Deletes days that are too old for any ranking, a few thousand rows at a time.</summary>
    public async Task<int> PruneAsync(CancellationToken cancellation)
    {
        const string Sql = """
            delete from product_days
            where ctid = any(array(
                select ctid from product_days
                where day < (select max(day) from product_days) - @RetentionDays
                order by day
                limit @BatchSize))
            """;

        return await database.ExecuteAsync(Sql, new { ProductDayWriter.RetentionDays, BatchSize }, cancellation);
    }

    private async Task<IReadOnlyList<ListItem>> ReadAsync(string sql, object parameters, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<(string ProductId, float Score)>(sql, parameters, cancellation);
        return [.. rows.Select(row => new ListItem(row.ProductId, row.Score))];
    }
}
