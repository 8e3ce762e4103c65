using Npgsql;

namespace Ecom.Lab.Bench.Analytics;

/// <summary>
/// Writes a random shop straight into the tables of analytics. Each order comes with 2.5 lines, four visits and two
/// searches, and a few products, pages and search terms are much more frequent than the rest.
/// </summary>
internal static class AnalyticsShop
{
    public const int Days = 730;

    private const int DaysPerStatement = 10;
    private const string Product = "'product-' || floor(5000 * random() ^ 3)";
    private const string OriginColumns = "channel, campaign, landing_page, country, device";
    private const string Origin = $"""
        (array['direct', 'organic_search', 'paid_search', 'email', 'paid_social', 'referral'])
            [1 + floor(6 * random() ^ 2)],
        case when random() < 0.3 then 'campaign-' || floor(100 * random() ^ 2) else '' end,
        case when random() < 0.4 then '/' else '/products/' || {Product} end,
        (array['GB', 'DE', 'FR', 'US', 'NL', 'IE', 'ES', 'IT', 'SE', 'PL'])[1 + floor(10 * random() ^ 4)],
        (array['mobile', 'desktop', 'tablet'])[1 + floor(3 * random() ^ 2)]
        """;

    private const string Catalogue = """
        select setseed(0.5);
        insert into products (product_id, version, name, category, brand, group_id, group_name)
        select 'product-' || n, 1, 'Product ' || n, format('Department %s / Category %s', n / 4 % 6, n / 4 % 60),
            'Brand ' || n / 4 % 100, 'group-' || n / 4, 'Group ' || n / 4
        from generate_series(0, 4999) n;
        insert into product_history (product_id, version, changed_at, price, in_stock, active)
        select product_id, n, now() - (8 - n + random()) * interval '90 days', 500 + random() * 9000, n <> 5, true
        from products, generate_series(1, 8) n;
        insert into customers (customer_id, segment, assigned_at)
        select 'customer-' || n, 'segment-' || floor(8 * random() ^ 2), now() from generate_series(0, @orders / 3) n
        """;

    // Every twentieth order is refunded.
    private const string Rows = $"""
        create temporary table moments on commit drop as
        select nextval(pg_get_serial_sequence('sales', 'sale_id')) as id, n, at, at::date as day,
            (n % 21 > 0)::int as sold
        from generate_series(1, @count) n,
            lateral (select @start + (n - 1.0) / @count * @length as at) moment;
        insert into sale_lines (sale_id, day, kind, product_id, units, gross, discounts, refunds, cost)
        select id, day, case sold when 1 then 'order' else 'refund' end, {Product}, 2 * sold - 1, price * sold,
            price / 10 * sold * (n % 5 = 0)::int, price * (1 - sold),
            case when price % 10 > 0 then price / 2 * (2 * sold - 1) end
        from (select m.*, (500 + random() * 9000)::int as price from moments m, generate_series(0, n % 4)) priced
        on conflict do nothing;
        insert into sales (sale_id, occurred_at, day, kind, order_id, customer_id, gross, discounts, refunds, tax,
            total, units, cost, costed_sales, costed_lines, customer_type, coupon, {OriginColumns})
        overriding system value
        select id, at, day, kind, 'order-' || id, 'customer-' || floor(random() * @orders / 3), gross, discounts,
            refunds, round(net / 5), net + round(net / 5), units, cost, costed_sales, costed_lines,
            case when random() < 0.33 then 'new' else 'returning' end,
            case when discounts > 0 then 'COUPON' || floor(50 * random() ^ 2) else '' end, {Origin}
        from moments, lateral (
            select min(kind) as kind, sum(gross) as gross, sum(discounts) as discounts, sum(refunds) as refunds,
                sum(gross - discounts - refunds) as net, sum(units) as units, coalesce(sum(cost), 0) as cost,
                sum((gross - discounts - refunds) * (cost is not null)::int) as costed_sales,
                count(cost) as costed_lines
            from sale_lines where sale_id = id) lines;
        insert into visits (started_at, ended_at, day, step, {OriginColumns})
        select at, at, day, floor(5 * random()), {Origin}
        from (select at, day, generate_series(1, 4 * sold) from moments) repeated;
        insert into searches (searched_at, day, results, clicked, term, {OriginColumns})
        select at, day, floor(10 * random()), random() < 0.5, 'term ' || floor(20000 * random() ^ 4), {Origin}
        from (select at, day, generate_series(1, 2 * sold) from moments) repeated
        """;

    private const string Views = """
        insert into daily_product_views (day, product_id, views, carts)
        select day, product_id, count(*) * (5 + abs(hashtext(product_id) % 50)), 2 * count(*)
        from sale_lines group by 1, 2;
        insert into monthly_product_views (month, product_id, views, carts)
        select date_trunc('month', day), product_id, sum(views), sum(carts) from daily_product_views group by 1, 2
        """;

    /// <summary>Fills the two years before a time. The shop's time zone must be UTC.</summary>
    public static async Task FillAsync(
        NpgsqlConnection database, int orders, DateTimeOffset end, CancellationToken cancellation)
    {
        const int Statements = Days / DaysPerStatement;
        await RunAsync("set search_path = analytics; set synchronous_commit = off");
        await RunAsync(Catalogue, new NpgsqlParameter("orders", orders));
        for (var left = Statements; left > 0; left--)
        {
            await RunAsync(
                Rows,
                new("orders", orders),
                new("count", (int)Math.Ceiling(orders * 1.05 / Statements)),
                new("start", end.AddDays(-left * DaysPerStatement)),
                new("length", TimeSpan.FromDays(DaysPerStatement)));
        }

        await RunAsync(Views);
        await RunAsync("vacuum analyze");

        async Task RunAsync(string sql, params NpgsqlParameter[] parameters)
        {
            await using var command = new NpgsqlCommand(sql, database) { CommandTimeout = 0 };
            command.Parameters.AddRange(parameters);
            await command.ExecuteNonQueryAsync(cancellation);
        }
    }
}
