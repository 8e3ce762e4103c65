using Ecom.Contracts.Catalogue;
using Ecom.Forecasting.Launches;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Sales;

/// <summary>
/// Stores names, prices, stock and availability in the table <c>products</c>, where the highest version wins. Their
/// history is in <c>price_changes</c>, <c>stock_levels</c> and <c>stock_outs</c>.
/// </summary>
internal sealed class StockStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    /// <summary>
    /// A SQL condition on a left join of <c>products</c> that is true if the product is on sale at <c>@now</c>.
    /// Products missing from the catalogue count as on sale, and so do coming launches and coming variants that
    /// have a forecast.
    /// </summary>
    public const string OnSale = $"""
        (active is not false and coalesce(available_until > @now, true)
            and (coalesce(available_from <= @now, true) or {LaunchStore.IsLaunched} or products.group_id is not null
                and exists (select from forecasts as coming where coming.product_id = products.product_id)))
        """;

    /// <summary>An SQL condition on <c>products</c>: it is no add-on without stock, such as parcel insurance.</summary>
    public const string IsGoods = "(is_add_on and products.stock is null) is not true";

    /// <summary>An SQL condition on <c>products</c>: in <c>@category</c> or below it, ignoring case.</summary>
    public const string InCategory = "starts_with(upper(category) || ' / ', upper(@category) || ' / ')";

    /// <summary>An SQL expression on <c>products</c>: the first day of sale in <c>@zone</c>, if there is one.</summary>
    /// <remarks>Placeholders such as 9999-12-31 are limited, because a time zone can move them out of range.</remarks>
    public const string FirstDay =
        $"date_smaller(date_larger((available_from at time zone @zone)::date, {MinDay}), {MaxDay})";

    /// <summary>Expression in SQL on <c>products</c>: the last day of sale in <c>@zone</c>, if there is one.</summary>
    public const string LastDay = $"""
        least({LaunchStore.ReplacedOn} - 1, date_smaller(
            date_larger(((available_until - interval '1 microsecond') at time zone @zone)::date, {MinDay}), {MaxDay}))
        """;

    /// <summary>
    /// An SQL expression for a time. A product that was oversold before it, and has had no report since, is evidently
    /// restocked without reports, so its sales are not back-orders.
    /// </summary>
    public const string OwedSince = "(@now - interval '30 days')";

    private const string MinDay = "'1900-01-01'";
    private const string MaxDay = "'2999-12-31'";

    private const string IsNewStock = """
        (excluded.told_stock is distinct from products.told_stock
            or excluded.reported_back_orders <> products.reported_back_orders
            or excluded.told_at > products.told_at
                and excluded.product_id in (select product_id from sent where counted_at is not null))
        """;

    private const string LinesSinceReport = """
        from demand_lines as line
        where line.product_id = products.product_id and imported_at is null and placed_at > told_at
          and not exists (select from cancelled_orders c where c.order_id = line.order_id offset 0)
        """;

    private const string Sent = """
        json_to_recordset(@rows::json) as sent (
            product_id text, version bigint, name text, category text, price bigint, cost bigint, active boolean,
            available_from timestamptz, available_until timestamptz, stock int, owed int, counted_at timestamptz,
            reported_at timestamptz, changed_at timestamptz, day date, backfill boolean, backorders_allowed boolean,
            is_add_on boolean)
        """;

    // Rows are locked in key order, as in all writers.
    private const string Lock = $"""
        select count(*), {Planner.OnePlan}
        from (select from products where product_id = any(@ids) order by product_id for no key update) held;
        """;

    // Undoing an import restores an earlier stock report, so the newest one never happened.
    private const string ForgetUndoneStock = $"""
        with undone as (
            select product_id, told_at from {Sent}
            cross join lateral (
                select told_at from products p
                where p.product_id = sent.product_id and p.version < sent.version and told_at > counted_at
                    and told_stock is distinct from sent.stock
                offset 0) as newest
            where backfill
        ), levels as (
            delete from stock_levels
            where product_id = any(array(select product_id from undone)) and (product_id, told_at) in (table undone)
        )
        delete from stock_outs
        where product_id = any(array(select product_id from undone)) and (product_id, out_at) in (table undone);
        """;

    // Versions can arrive out of order. An unchanged price is omitted from the history only if the previous version is
    // known, and a late version still adds its price and stock. The trigger apply_stock_report adds receipts.
    private const string Upsert = $"""
        with sent as (
            select sent.*, before.version = sent.version - 1 as is_next,
                before.version is not null and (before.active, before.available_from, before.available_until)
                    is distinct from (sent.active, sent.available_from, sent.available_until) as has_new_dates
            from {Sent}
            left join lateral (
                select version, active, available_from, available_until from products
                where product_id = sent.product_id offset 0) as before on true
        ), saved as (
            insert into products (product_id, version, name, category, price, cost, active, available_from,
                available_until, stock, in_stock_at, told_at, told_stock, back_orders, reported_back_orders,
                backorders_allowed, is_add_on)
            select product_id, version, name, category, price, cost, active, available_from,
                available_until, stock, case when stock > 0 then reported_at end, reported_at, stock, owed, owed,
                backorders_allowed, is_add_on
            from sent
            order by product_id
            on conflict (product_id) do update
            set version = excluded.version, name = excluded.name, category = excluded.category,
                price = excluded.price, cost = excluded.cost, active = excluded.active,
                available_from = excluded.available_from, available_until = excluded.available_until,
                stock = case when {IsNewStock} then excluded.stock else products.stock end,
                updated_at = clock_timestamp(),
                in_stock_at = case when {IsNewStock} then coalesce(excluded.in_stock_at, products.in_stock_at)
                    else products.in_stock_at end,
                told_at = case when {IsNewStock} then excluded.told_at else products.told_at end,
                told_stock = excluded.told_stock, reported_back_orders = excluded.reported_back_orders,
                backorders_allowed = excluded.backorders_allowed, is_add_on = excluded.is_add_on
            where products.version < excluded.version
            returning product_id, in_stock_at, stock, told_at
        ), changes as (
            select sent.*, saved.product_id is not null as is_newest, in_stock_at, saved.stock as left_over, told_at
            from sent left join saved using (product_id)
        ), priced as (
            insert into price_changes (product_id, changed_at, price, cost)
            select product_id, changed_at, price, cost from changes c
            where is_newest and (is_next is not true or not exists (
                select from (
                    select price, cost from price_changes
                    where product_id = c.product_id and changed_at <= c.changed_at
                    order by changed_at desc limit 1) as last
                where (last.price, last.cost) is not distinct from (c.price, c.cost)))
            on conflict (product_id, changed_at) do update set price = excluded.price, cost = excluded.cost
        ), priced_late as (
            insert into price_changes (product_id, changed_at, price, cost)
            select product_id, changed_at, price, cost from changes where not is_newest
            on conflict do nothing
        ), levelled as (
            insert into stock_levels (product_id, day, told_at, stock)
            select product_id, day, reported_at, stock - owed from changes
            where case when is_newest then told_at = reported_at else counted_at is not null end
            on conflict (product_id, day) do update set told_at = excluded.told_at, stock = excluded.stock
            where stock_levels.told_at < excluded.told_at
               or stock_levels.told_at = excluded.told_at and excluded.product_id in (select product_id from saved)
        ), back as (
            update stock_outs
            set back_at = (select reported_at from changes where product_id = stock_outs.product_id)
            where back_at is null
              and product_id = any(array(select product_id from changes where is_newest and stock is distinct from 0))
        ), gone as (
            insert into stock_outs (product_id, in_stock_at, out_at)
            select product_id, in_stock_at, reported_at from changes where stock = 0 and left_over = 0
            on conflict (product_id) where back_at is null do nothing
        )
        select exists (
            select from changes
            cross join lateral (select from order_lines where product_id = changes.product_id limit 1) as sold
            where is_newest and has_new_dates)
        """;

    /// <summary>Whether any product, on sale or not, is in a category or below it.</summary>
    public Task<bool> HasCategoryAsync(string category, CancellationToken cancellation)
    {
        const string Sql = $"select exists (select from products where {InCategory})";

        return database.ExecuteScalarAsync<bool>(Sql, new { category }, cancellation);
    }

    /// <summary>
    /// Saves distinct products. An unchanged stock number is ignored unless the message has a later report time,
    /// because most changes concern other fields.
    /// </summary>
    /// <returns>Whether the availability of any has changed, so that it must be forecast again.</returns>
    public async Task<bool> UpsertAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        var ids = products.Select(product => product.ProductId).ToArray();
        var rows = JsonRows.Serialize(
            from product in products
            let reportedAt = product.StockReportedAt ?? product.ChangedAt
            select new
            {
                product.ProductId,
                product.Version,
                product.Name,
                product.Category,
                Price = product.Price?.BaseAmount,
                Cost = product.Cost?.BaseAmount,
                product.Active,
                product.AvailableFrom,
                product.AvailableUntil,
                product.Stock,
                Owed = product.BackOrders ?? 0,
                CountedAt = product.StockReportedAt,
                ReportedAt = reportedAt,
                product.ChangedAt,
                Day = shop.GetDay(reportedAt),
                product.Backfill,
                product.BackordersAllowed,
                product.IsAddOn,
            });
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync(
            products.Any(product => product.Backfill) ? Lock + ForgetUndoneStock : Lock,
            new { ids, rows },
            cancellation);
        var hasNewDates = await connection.ExecuteScalarAsync<bool>(Upsert, new { rows }, cancellation);
        await connection.CommitAsync(cancellation);
        return hasNewDates;
    }

    /// <summary>Subtracts the units sold since the shop last reported the stock.</summary>
    public Task SubtractSalesAsync(CancellationToken cancellation) =>
        database.ExecuteAsync(SubtractSales("true"), new { now = clock.GetUtcNow() }, cancellation);

    /// <summary>Returns the SQL that subtracts sales from the stock of the selected products.</summary>
    /// <param name="filter">Condition on a row of <c>products</c>.</param>
    /// <remarks>
    /// The products are locked in a separate statement, so that the next one sees sales committed during the wait. Each
    /// line has at least one unit, so the number of old lines read is limited by the supply.
    /// </remarks>
    public static string SubtractSales(string filter) =>
        $"""
            select count(*)
            from (select from products where told_stock >= 0 and {filter} order by product_id for no key update) held;
            with left_over as materialized (
                select product_id,
                       case when early.units > greatest(supplied, 0) then least(supplied, 0)
                            else greatest(-2147483647, least(2147483647, supplied - early.units - (
                                select coalesce(sum(units), 0) {LinesSinceReport} and placed_at > {OwedSince})))
                       end as net
                from (select product_id, told_at, told_stock - reported_back_orders + received_units as supplied
                      from products where told_stock >= 0 and {filter}) as products
                cross join lateral (
                    select coalesce(sum(units), 0) as units
                    from (select units {LinesSinceReport} and told_at < {OwedSince} and placed_at <= {OwedSince}
                          limit greatest(supplied, 0) + 1) as first_lines) as early
            )
            update products set stock = greatest(net, 0), back_orders = greatest(-net, 0)
            from left_over
            where products.product_id = left_over.product_id and stock - back_orders <> net;
            """;

    /// <summary>Returns the stock at the end of each day, where it is known, and the units sold.</summary>
    public async Task<IReadOnlyList<StockDay>> ReadDaysAsync(
        string productId, DateOnly from, DateOnly to, CancellationToken cancellation)
    {
        const string Sql = """
            with counted as (
                select coalesce(max(day), @from) as day from stock_levels where product_id = @productId and day <= @from
            ),
            daily as (
                select days.day::date as day, sold,
                       level.stock - sum(taken - received) over (partition by level.day order by days.day) as stock
                from counted
                cross join generate_series(counted.day::timestamp, @to::timestamp, '1 day') as days (day)
                left join lateral (
                    select stock, told_at, stock_levels.day from stock_levels
                    where product_id = @productId and stock_levels.day <= days.day
                    order by stock_levels.day desc
                    limit 1) as level on true
                cross join lateral (
                    select coalesce(sum(units), 0)::int as sold,
                           coalesce(sum(units) filter (where placed_at > told_at and imported_at is null), 0) as taken
                    from (select order_id, placed_at, units, imported_at from order_lines
                          where product_id = @productId and day = days.day::date
                          union all
                          select order_id, placed_at, units, imported_at from demand_lines
                          where product_id = @productId and day = days.day::date and bundle_id is not null) as line
                    where not exists (select from cancelled_orders c where c.order_id = line.order_id)) as sales
                cross join lateral (
                    select coalesce(sum(units), 0) as received from stock_receipts
                    where product_id = @productId and coalesce(reported_at > told_at, true)
                      and received_at >= days.day at time zone @zone
                      and received_at < (days.day + interval '1 day') at time zone @zone) as receipts
            )
            select day, sold, case when stock is not null then least(greatest(stock, 0), 2147483647)::int end as stock
            from daily where day >= @from order by day
            """;

        return await database.QueryAsync<StockDay>(
            Sql, new { productId, from, to, zone = shop.TimeZone.Id }, cancellation);
    }

    /// <summary>Returns a product's name, or null if it is not in the catalogue.</summary>
    public async Task<string?> FindNameAsync(string productId, CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<string?>(
            "select name from products where product_id = @productId", new { productId }, cancellation);
    }

    /// <summary>Returns a product's last day of sale in the catalogue, or null if there is none.</summary>
    public Task<DateOnly?> FindLastDayAsync(string productId, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<DateOnly?>(
            $"select {LastDay} from products where product_id = @productId",
            new { productId, zone = shop.TimeZone.Id },
            cancellation);

    /// <summary>When products were out of stock, in days of the shop's time zone.</summary>
    /// <remarks>If <paramref name="until"/> is given, those that began after it are left out.</remarks>
    public async Task<ILookup<string, StockOut>> ReadStockOutsAsync(
        IEnumerable<string> products, CancellationToken cancellation, DateOnly? until = null)
    {
        const string Sql = """
            select product_id, (in_stock_at at time zone @zone)::date as in_stock,
                   (out_at at time zone @zone)::date as reported, (back_at at time zone @zone)::date as back
            from stock_outs
            where product_id = any(@Products) and coalesce((out_at at time zone @zone)::date <= @until::date, true)
            """;

        var rows = await database.QueryAsync<StockOut>(
            Sql, new { Products = products.ToArray(), until, zone = shop.TimeZone.Id }, cancellation);
        return rows.ToLookup(row => row.ProductId, StringComparer.Ordinal);
    }
}

/// <summary>A period in which a product was out of stock.</summary>
internal sealed record StockOut
{
    public required string ProductId { get; init; }

    /// <summary>The last earlier day on which the shop reported stock, or null if it never did.</summary>
    public DateOnly? InStock { get; init; }

    /// <summary>The day on which the shop reported a stock of 0, or null if the stock-out is inferred.</summary>
    public DateOnly? Reported { get; init; }

    /// <summary>The day on which there was stock again; null if there is none yet.</summary>
    public DateOnly? Back { get; init; }

    /// <summary>The day of the report if no stock was reported before it, or else null.</summary>
    public DateOnly? FirstReport => InStock is null ? Reported : null;
}
