using Ecom.Analytics.Stats;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.ProductReports;

/// <summary>Sums product views by variant group.</summary>
internal sealed class ProductViewReader(NpgsqlDataSource database)
{
    /// <summary>Returns the day of the first visit, or null if there has been none.</summary>
    public Task<DateOnly?> FindFirstDayAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<DateOnly?>("select min(day) from visits", null, cancellation);

    public Task<List<(string GroupId, long Views, long Carts)>> ReadAsync(
        Period period, Filters filters, CancellationToken cancellation)
    {
        // A page that is viewed before a size is chosen sends the id of the group.
        var arguments = WholeMonths.ToArguments(period);
        var sql = $"""
            {WholeMonths.Settings};
            with parts as (
                select product_id, views, carts from monthly_product_views where {WholeMonths.Within}
                union all
                select product_id, views, carts from daily_product_views where {WholeMonths.Outside}
                union all
                select product_id, c.views, c.carts
                from new_product_views, unnest(days, product_ids, views, carts) as c (day, product_id, views, carts)
                where day between @from::date and @to::date
            ),
            viewed as (
                select v.*, coalesce(p.group_id, product_id) as group_id,
                    coalesce(p.category, g.category) as category, coalesce(p.brand, g.brand) as brand
                from (select product_id, sum(views) as views, sum(carts) as carts from parts group by 1) v
                left join products p using (product_id)
                left join (select group_id, max(category) as category, max(brand) as brand from products group by 1) g
                    on g.group_id = product_id
            )
            select group_id, sum(views)::bigint, sum(carts)::bigint from viewed
            where {filters.ToSql("viewed", arguments)}
            group by 1 having sum(views) > 0
            """;

        return database.QueryAsync<(string, long, long)>(sql, arguments, cancellation);
    }
}
