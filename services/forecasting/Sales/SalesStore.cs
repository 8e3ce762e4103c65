using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Messaging.Pages;
using Ecom.Shops;
using Ecom.Storage.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Sales;

/// <summary>Stores sales in the tables <c>order_lines</c> and <c>cancelled_orders</c>.</summary>
internal sealed class SalesStore
{
    // An order of more than ten times the product's 80th-percentile order size is excluded as an outlier, because it
    // does not predict the coming weeks. If such orders are frequent, they raise the percentile. With fewer than five
    // orders, the usual size is their median or the shop's 80th percentile, whichever is larger.
    public const string OutlierFactor = "10";
    public const string UsualShare = "0.8";
    public const string MinOrders = "5";

    private const string MaxListed = "10";
    private const string CompleteDays = "filter (where day <= @Origin)";

    private const int MaxOrders = Page.MaxItems;

    // The daily sales of a page of products, with the excluded outliers. Without "offset 0", the planner may read the
    // lines of all products for each page. With a join instead of the arrays, it may read a page's lines once per
    // product. Only complete days determine the usual order size.
    private const string DailySales = $"""
        with lines as (
            select product_id, day, units, ordered, order_id
            from unnest(@productIds) as chosen (product_id)
            cross join lateral (
                select day, units, ordered, order_id from demand_lines
                where product_id = chosen.product_id and day between @From and @To
                offset 0) as line
            where not exists (select from cancelled_orders c where c.order_id = line.order_id)
        ), usual as (
            select product_id, {OutlierFactor} * case
                when count(*) {CompleteDays} >= {MinOrders}
                    then percentile_disc({UsualShare}) within group (order by ordered) {CompleteDays}
                when count(*) {CompleteDays} > 1
                    then greatest(@UsualUnits, percentile_disc(0.5) within group (order by ordered) {CompleteDays})
                else @UsualUnits end as most,
                array_agg(day) as line_days, array_agg(units) as line_units, array_agg(order_id) as line_orders,
                array_agg(ordered) as line_ordered
            from lines
            group by product_id
        ), daily as (
            select product_id, day,
                   coalesce(sum(units) filter (where ordered <= most), 0) as units,
                   count(*) filter (where ordered <= most) as orders,
                   coalesce(sum(units) filter (where ordered > most), 0) as set_aside,
                   jsonb_agg(jsonb_build_object('orderId', order_id, 'day', day, 'units', units))
                       filter (where ordered > most) as large
            from usual
            cross join unnest(line_days, line_units, line_orders, line_ordered) as line (day, units, order_id, ordered)
            group by product_id, day
        ), sales as (
            select product_id, array_agg(day order by day) as days, array_agg(units order by day) as units,
                   array_agg(orders order by day) as orders, sum(set_aside)::int as units_set_aside,
                   jsonb_path_query_array(jsonb_agg(large) filter (where large is not null), '$[*][*]') as large
            from daily
            group by product_id
        )
        select product_id, days, units, orders, units_set_aside,
               (select jsonb_agg(one order by one -> 'units' desc, one -> 'day' desc)
                from (select one from jsonb_array_elements(large) as named (one)
                      order by one -> 'units' desc, one -> 'day' desc
                      limit {MaxListed}) as largest) as orders_set_aside
        from sales
        order by product_id
        """;

    // Stock is reduced immediately by these lines, and a job corrects for late messages. Imports wait for a run.
    private const string AddLines = $"""
        with added as (
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue, list_revenue, cost,
                coupon, has_coupon, is_foreign, net_sales, tax_rate, tax_stated, tax_included, imported_at)
            select order_id, product_id, placed_at, day, units, revenue, list_revenue, cost, coupon,
                   has_coupon, is_foreign, net_sales, tax_rate, tax_stated, tax_included,
                   case when backfill then clock_timestamp() end
            from unnest(
                    @Orders, @Products, @Times, @Days, @Units, @Revenues, @ListRevenues, @Costs, @Coupons,
                    @HasCoupon, @IsForeign, @Net, @Rates, @IsStated, @IsIncluded, @Backfill)
                as line (order_id, product_id, placed_at, day, units, revenue, list_revenue, cost, coupon,
                    has_coupon, is_foreign, net_sales, tax_rate, tax_stated, tax_included, backfill)
            order by order_id, product_id
            on conflict (order_id, product_id) do nothing
            returning order_id, product_id, placed_at, units, imported_at
        ), stale as (
            insert into stale_forecasts (product_id) select distinct product_id from added where imported_at is null
        ), sold as (
            select products.product_id, sum(units::bigint * coalesce(quantity, 1)) as units
            from added
            left join bundle_parts as part on bundle_id = added.product_id
            join products on products.product_id = coalesce(part.product_id, added.product_id)
            where imported_at is null and placed_at > told_at
              and not exists (select from cancelled_orders c where c.order_id = added.order_id)
            group by products.product_id
        ), held as materialized (
            select product_id, units from products join sold using (product_id)
            where stock > 0 or back_orders > 0 or stock = 0 and told_at > {StockStore.OwedSince}
            order by product_id
            for no key update of products
        )
        update products
        set stock = greatest(stock - units, 0),
            back_orders = least(back_orders + greatest(units - stock, 0), 2147483647)
        from held
        where products.product_id = held.product_id
        """;

    private readonly NpgsqlDataSource _database;
    private readonly Shop _shop;
    private readonly TimeProvider _clock;
    private readonly MessageBatcher<object> _groups;

    public SalesStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
    {
        (_database, _shop, _clock) = (database, shop, clock);
        _groups = new MessageBatcher<object>(MaxOrders, SaveBatchAsync);
    }

    /// <summary>Saves an order, its cancellation or its new version in a batch. They may come in any order.</summary>
    public Task SaveAsync(object message, CancellationToken cancellation) => _groups.WriteAsync(message, cancellation);

    /// <summary>Reassigns sales to their day in the shop's time zone, in case the zone has changed.</summary>
    public async Task ApplyTimeZoneAsync(CancellationToken cancellation)
    {
        const string Sql = """
            update order_lines set day = (placed_at at time zone @zone)::date
            where day <> (placed_at at time zone @zone)::date
            """;

        await _database.ExecuteAsync(Sql, new { zone = _shop.TimeZone.Id }, cancellation);
    }

    /// <summary>
    /// Returns the last day whose sales are known, or null before the first sale or launch. This is yesterday for a
    /// live shop, even if it sold nothing then, or the last day of an imported history.
    /// </summary>
    public async Task<DateOnly?> ReadLastDayAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select case when bool_or(imported_at is null) then @Yesterday else least(day, @Yesterday) end
            from order_lines
            where day = (select max(day) from order_lines)
            group by day
            union all
            select @Yesterday where exists (select from launches) and not exists (select from order_lines)
            """;

        return await _database.ExecuteScalarAsync<DateOnly?>(
            Sql, new { Yesterday = _shop.GetDay(_clock.GetUtcNow()).AddDays(-1) }, cancellation);
    }

    /// <summary>Returns those of the given products that are in neither the catalogue nor any order.</summary>
    public async Task<IReadOnlySet<string>> FindUnknownAsync(string[] productIds, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id from unnest(@productIds) as sent (product_id)
            where not exists (select from products where product_id = sent.product_id)
              and not exists (select from order_lines where product_id = sent.product_id)
            """;

        var rows = await _database.QueryAsync<string>(Sql, new { productIds }, cancellation);
        return rows.ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Returns the shop's number of order lines for each day that had any.</summary>
    public async Task<IReadOnlyDictionary<DateOnly, long>> ReadLinesByDayAsync(
        DateOnly from, DateOnly to, CancellationToken cancellation)
    {
        const string Sql = """
            select day, count(*) as lines
            from order_lines
            where day between @from and @to
              and not exists (select from cancelled_orders c where c.order_id = order_lines.order_id)
            group by day
            """;

        var rows = await _database.QueryAsync<(DateOnly Day, long Lines)>(Sql, new { from, to }, cancellation);
        return rows.ToDictionary(row => row.Day, row => row.Lines);
    }

    /// <summary>Returns the 80th percentile of the units in the shop's order lines, or 1 if there are none.</summary>
    public async Task<int> ReadUsualUnitsAsync(DateOnly from, DateOnly to, CancellationToken cancellation)
    {
        const string Sql = $"""
            select coalesce(percentile_disc({UsualShare}) within group (order by units), 1)
            from order_lines where day between @from and @to
            """;

        return await _database.ExecuteScalarAsync<int>(Sql, new { from, to }, cancellation);
    }

    /// <summary>Returns the daily sales of products, alone or in bundles, without unusually large orders.</summary>
    public async Task<IReadOnlyList<ProductSales>> ReadAsync(
        string[] productIds, SalesWindow window, CancellationToken cancellation) =>
        await _database.QueryAsync<ProductSales>(
            DailySales, new { productIds, window.From, window.To, window.Origin, window.UsualUnits }, cancellation);

    private async Task SaveBatchAsync(IReadOnlyList<object> messages, CancellationToken cancellation)
    {
        await using var connection = await _database.OpenTransactionAsync(cancellation);
        var changes = await ChangedOrders.AdvanceAsync(
            connection,
            messages.OfType<OrderChanged>().Where(one => one.Current.Order is not null || one.Removed),
            one => (one.OrderId, one.Version),
            cancellation);
        var (placed, cancelled) = (messages.OfType<OrderPlaced>(), messages.OfType<OrderCancelled>());
        var changed = await ChangedOrders.FindAsync(
            connection, placed.Select(one => one.OrderId).Concat(cancelled.Select(one => one.OrderId)), cancellation);
        await RemoveAsync(connection, changes, cancellation);
        await CancelAsync(connection, [.. cancelled.Where(one => !changed.Contains(one.OrderId))], cancellation);
        var orders = placed.Where(one => !changed.Contains(one.OrderId))
            .Concat(changes.Select(one => one.Current.Order).OfType<OrderPlaced>());
        await AddLinesAsync(connection, orders.Where(order => !order.Source.IsBot), cancellation);
        await connection.CommitAsync(cancellation);
    }

    // Imported lines never lowered the stock, and their forecasts wait for a run.
    private Task CancelAsync(NpgsqlConnection connection, OrderCancelled[] cancelled, CancellationToken cancellation)
    {
        const string OrderProducts = """
            product_id in (select product_id from demand_lines where order_id = any(@orders) and imported_at is null)
            """;
        var sql = $"""
            insert into cancelled_orders (order_id) select unnest(@orders) order by 1 on conflict do nothing;
            insert into stale_forecasts (product_id) select product_id from order_lines where order_id = any(@live);
            {StockStore.SubtractSales(OrderProducts)}
            """;

        var orders = Array.ConvertAll(cancelled, one => one.OrderId);
        string[] live = [.. cancelled.Where(one => !one.Backfill).Select(one => one.OrderId)];
        return orders is []
            ? Task.CompletedTask
            : connection.ExecuteAsync(sql, new { orders, live, now = _clock.GetUtcNow() }, cancellation);
    }

    // Takes back the lines and cancellations of changed orders.
    private async Task RemoveAsync(NpgsqlConnection connection, OrderChanged[] changes, CancellationToken cancellation)
    {
        const string Delete = "delete from order_lines where order_id = any(@orders) returning order_id, product_id";
        const string WithParts = """
            product_id = any(@products || array(select product_id from bundle_parts where bundle_id = any(@products)))
            """;
        var restock = $"""
            delete from cancelled_orders where order_id = any(@orders);
            insert into cancelled_orders (order_id) select unnest(@cancelled);
            insert into stale_forecasts (product_id) select unnest(@stale);
            {StockStore.SubtractSales(WithParts)}
            """;

        if (changes is [])
        {
            return;
        }

        var orders = Array.ConvertAll(changes, one => one.OrderId);
        var lines = (await connection.QueryAsync<(string Order, string Product)>(Delete, new { orders }, cancellation))
            .ToLookup(line => line.Order, line => line.Product);
        var values = new
        {
            orders,
            cancelled = changes.Where(one => one.Current.Cancellation is not null).Select(one => one.OrderId).ToArray(),
            products = GetProducts(changes),
            stale = GetProducts(changes.Where(one => one.Removed || !one.Backfill)),
            now = _clock.GetUtcNow(),
        };
        await connection.ExecuteAsync(restock, values, cancellation);

        string[] GetProducts(IEnumerable<OrderChanged> some) =>
        [
            .. some.SelectMany(one => lines[one.OrderId])
                .Union(some.SelectMany(one => one.Current.Order?.Lines ?? []).Select(line => line.ProductId)),
        ];
    }

    private async Task AddLinesAsync(
        NpgsqlConnection connection, IEnumerable<OrderPlaced> orders, CancellationToken cancellation)
    {
        var lines = orders.SelectMany(SoldLine.From).ToArray();
        await connection.ExecuteAsync(
            AddLines,
            new
            {
                Orders = lines.Select(one => one.Order.OrderId).ToArray(),
                Products = lines.Select(one => one.Line.ProductId).ToArray(),
                Times = lines.Select(one => one.At.UtcDateTime).ToArray(),
                Days = lines.Select(one => _shop.GetDay(one.At).ToDateTime(TimeOnly.MinValue)).ToArray(),
                Units = lines.Select(one => one.Line.Quantity).ToArray(),
                Revenues = lines.Select(one => one.Line.Quantity * one.Line.UnitPrice.BaseAmount).ToArray(),
                ListRevenues = lines.Select(one => one.Line.Quantity * one.Line.ListPrice?.BaseAmount).ToArray(),
                Costs = lines.Select(one => one.Line.Quantity * one.Line.Cost?.BaseAmount).ToArray(),
                Coupons = lines.Select(one => one.Line.Coupon).ToArray(),
                HasCoupon = lines.Select(one => one.Order.Coupons.Count > 0).ToArray(),
                IsForeign = lines.Select(one => one.Order.Total.Currency != one.Order.Total.BaseCurrency).ToArray(),
                Net = lines.Select(one => one.Sum.Base.Net).ToArray(),
                Rates = lines.Select(one => one.FindTaxRate(_shop.Description.Country)).ToArray(),
                IsStated = lines.Select(one => one.Sum.TaxRate is not null).ToArray(),
                IsIncluded = lines.Select(one => one.Sum.TaxIncluded).ToArray(),
                Backfill = lines.Select(one => one.Order.Backfill).ToArray(),
                now = _clock.GetUtcNow(),
            },
            cancellation);
    }
}

/// <summary>The range of sales to read.</summary>
/// <param name="From">First day.</param>
/// <param name="SoldSince">Products that have sold nothing since this day are left out.</param>
/// <param name="Origin">The last complete day.</param>
/// <param name="To">The last day to read: the origin, or the incomplete day after it.</param>
/// <param name="UsualUnits">The 80th percentile of the units in the shop's order lines.</param>
internal sealed record SalesWindow(DateOnly From, DateOnly SoldSince, DateOnly Origin, DateOnly To, int UsualUnits)
{
    /// <summary>Whether to ignore the stock-outs and withdrawals after the origin, as a back-test must.</summary>
    public bool IsPast { get; init; }

    /// <summary>Whether only complete days are read, and with them the products that are gone.</summary>
    public bool IsForLearning => To == Origin;
}
