using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Counts events in <c>product_days</c>, and those that a visitor repeated within a week.</summary>
internal static class ProductDayWriter
{
    /// <summary>A year and a day.</summary>
    public const int RetentionDays = 366;

    /// <summary>Marks the repeated events. Call it before the visitors' histories and orders are written.</summary>
    public static async Task<ProductDay[]> MarkRepeatsAsync(
        NpgsqlConnection connection, ProductDay[] events, CancellationToken cancellation)
    {
        // Only the first and the last time of a view are stored, so a late event between them counts as a repeat.
        const string Sql = """
            select number::int - 1
            from unnest(@Visitors, @Products, @Weeks, @Orders, @Carts) with ordinality
                    as e (visitor, product_id, week, orders, carts, number),
                to_timestamp(week * 604800.0) as week_start, to_timestamp((week + 1) * 604800.0) as week_end
            where (
                select case
                    when orders > 0 then p.bought and exists (
                        select from bought_orders o
                        where o.visitor = e.visitor and not o.cancelled and e.product_id = any(o.products)
                            and o.placed_at >= week_start and o.placed_at < week_end)
                    else first_event(p) < week_end
                        and case when carts > 0 then p.cart_at else p.last_at end >= week_start end
                from visitor_products p
                where p.visitor = e.visitor and p.product_id = e.product_id)
            """;
        var parameters = new
        {
            Visitors = Array.ConvertAll(events, one => one.Visitor),
            Products = Array.ConvertAll(events, one => one.ProductId),
            Weeks = Array.ConvertAll(events, one => one.Week),
            Orders = Array.ConvertAll(events, one => one.Orders),
            Carts = Array.ConvertAll(events, one => one.Carts),
        };
        HashSet<int> stored = events is [] ? [] : [.. await connection.QueryAsync<int>(Sql, parameters, cancellation)];
        var seen = new HashSet<(string, string, int, int, int)>();
        return
        [
            .. events.Select((one, at) => one with
            {
                IsRepeat = stored.Contains(at) || (one.Visitor is { } visitor
                    && !seen.Add((visitor, one.ProductId, one.Week, one.Orders, one.Carts))),
            }),
        ];
    }

    public static Task AddAsync(NpgsqlConnection connection, ProductDay[] events, CancellationToken cancellation)
    {
        // Rows are written in key order to avoid deadlocks between consumers.
        const string Sql = """
            insert into product_days as d (
                product_id, day, orders, carts, views, repeat_orders, repeat_carts, repeat_views)
            select product_id, day, sum(orders), sum(carts), sum(views),
                sum(orders * is_repeat::int), sum(carts * is_repeat::int), sum(views * is_repeat::int)
            from unnest(@Products, @Days, @Orders, @Carts, @Views, @AreRepeats)
                as e (product_id, day, orders, carts, views, is_repeat)
            group by product_id, day
            order by product_id collate "C", day
            on conflict (product_id, day) do update
            set orders = d.orders + excluded.orders, repeat_orders = d.repeat_orders + excluded.repeat_orders,
                carts = d.carts + excluded.carts, repeat_carts = d.repeat_carts + excluded.repeat_carts,
                views = d.views + excluded.views, repeat_views = d.repeat_views + excluded.repeat_views
            """;
        var parameters = new
        {
            Products = Array.ConvertAll(events, one => one.ProductId),
            Days = Array.ConvertAll(events, one => one.Day.ToDateTime(TimeOnly.MinValue)),
            Orders = Array.ConvertAll(events, one => one.Orders),
            Carts = Array.ConvertAll(events, one => one.Carts),
            Views = Array.ConvertAll(events, one => one.Views),
            AreRepeats = Array.ConvertAll(events, one => one.IsRepeat),
        };
        return connection.ExecuteAsync(Sql, parameters, cancellation);
    }
}
