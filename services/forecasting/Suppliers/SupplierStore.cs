using Dapper;
using Ecom.Forecasting.Algorithms.Inventory;
using Ecom.Forecasting.Api;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Suppliers;

/// <summary>Stores suppliers in the table <c>suppliers</c>.</summary>
internal sealed class SupplierStore(NpgsqlDataSource database)
{
    static SupplierStore() => JsonColumn.Map<IReadOnlyList<ClosedPeriod>>();

    /// <summary>Returns the calendars of products' suppliers by product ID, where they have one.</summary>
    public static async Task<Dictionary<string, OrderCalendar>> ReadCalendarsAsync(
        NpgsqlConnection connection, List<ProductSupply> products, DateOnly today, CancellationToken cancellation)
    {
        const string Sql = """
            select supplier_id, order_days, closed_periods from supplier_details
            where supplier_id = any(@ids) and (order_days is not null or closed_periods is not null)
            """;

        string[] ids = [.. products.Select(product => product.Supplier).OfType<string>().Distinct()];
        var calendars =
            from supplier in await connection.QueryAsync<Supplier>(Sql, new { ids }, cancellation)
            let calendar = supplier.GetCalendar(today)
            join product in products on supplier.SupplierId equals product.Supplier
            select (product.ProductId, calendar);
        return calendars.ToDictionary();
    }

    /// <summary>Suppliers by id, with how long their deliveries took.</summary>
    /// <param name="supplierId">The supplier to return, or null for all.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<Supplier>> ReadAsync(
        string? supplierId, int skip, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select suppliers.*, address, currency, minimum_order_value, products, open_orders, delivery_days,
                   delivery_deviation, coalesce(order_days, '{}') as order_days,
                   coalesce(closed_periods, '[]') as closed_periods
            from (
                select * from suppliers
                where @supplierId is null or supplier_id = @supplierId
                order by supplier_id
                offset @skip limit @count) as suppliers
            left join supplier_details using (supplier_id)
            cross join lateral (
                select count(*) as products from supply where supplier = supplier_id) as buying
            cross join lateral (
                select count(distinct (select header_id from purchase_order_lines where order_id = placed.order_id))
                           filter (where received_quantity < quantity) as open_orders,
                       avg(days) filter (where received_quantity >= quantity) as delivery_days,
                       stddev_samp(days) filter (where received_quantity >= quantity) as delivery_deviation
                from (
                    select *, (extract(epoch from received_at - placed_at) / 86400)::float8 as days
                    from purchase_orders
                    where supplier = supplier_id and cancelled_at is null) as placed) as ordering
            order by supplier_id
            """;

        return await database.QueryAsync<Supplier>(Sql, new { supplierId, skip, count }, cancellation);
    }

    /// <returns>Null if the supplier does not exist.</returns>
    public async Task<Supplier?> FindAsync(string supplierId, CancellationToken cancellation) =>
        (await ReadAsync(supplierId, 0, 1, cancellation)).SingleOrDefault();

    /// <summary>Adds or replaces a supplier.</summary>
    public async Task SaveAsync(Supplier supplier, CancellationToken cancellation)
    {
        const string Sql = """
            insert into suppliers (supplier_id, name, lead_time_days, lead_time_deviation, minimum_quantity, pack_size,
                order_cost, updated_at, updated_by)
            values (@SupplierId, @Name, @LeadTimeDays, @LeadTimeDeviation, @MinimumQuantity, @PackSize, @OrderCost,
                @UpdatedAt, @UpdatedBy)
            on conflict (supplier_id) do update
            set name = excluded.name, lead_time_days = excluded.lead_time_days,
                lead_time_deviation = excluded.lead_time_deviation, minimum_quantity = excluded.minimum_quantity,
                pack_size = excluded.pack_size, order_cost = excluded.order_cost,
                updated_at = excluded.updated_at, updated_by = excluded.updated_by;

            insert into supplier_details (supplier_id, address, currency, minimum_order_value, order_days,
                closed_periods)
            values (@SupplierId, @Address, @Currency, @MinimumOrderValue, nullif(@OrderDays, '{}'::text[]),
                nullif(@ClosedPeriods::jsonb, '[]'))
            on conflict (supplier_id) do update
            set address = excluded.address, currency = excluded.currency,
                minimum_order_value = excluded.minimum_order_value, order_days = excluded.order_days,
                closed_periods = excluded.closed_periods
            """;

        await GetRow(supplier.SupplierId).ChangeAsync(database, Sql, supplier, cancellation);
    }

    /// <summary>Deletes a supplier unless it has open orders. Its products then have no supplier.</summary>
    /// <returns>The IDs of its open orders.</returns>
    public async Task<IReadOnlyList<Guid>> DeleteAsync(string supplierId, CancellationToken cancellation)
    {
        const string Open = """
            select order_id from purchase_orders
            where supplier = @supplierId and cancelled_at is null and received_quantity < quantity
            order by placed_at
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await GetRow(supplierId).ChangeAsync(
            connection, "delete from suppliers where supplier_id = @supplierId", new { supplierId }, cancellation);
        var open = await connection.QueryAsync<Guid>(Open, new { supplierId }, cancellation);
        if (open.Count == 0)
        {
            await connection.CommitAsync(cancellation);
        }

        return open.AsList();
    }

    private static AuditedRow GetRow(string supplierId) => new(
        $"supplier:{supplierId}",
        """
        select suppliers.*, address, currency, minimum_order_value as minimum_in_minor_units, order_days, closed_periods
        from suppliers left join supplier_details using (supplier_id) where supplier_id = @supplierId
        """,
        "suppliers");
}
