using Ecom.Forecasting.Suppliers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Reorders;

/// <summary>Stores purchase orders in the table <c>purchase_orders</c>.</summary>
internal sealed class PurchaseOrderStore(NpgsqlDataSource database, TimeProvider clock)
{
    // An order can arrive at any hour of its expected day.
    private const string IsDue = "(expected_at >= date_trunc('day', @now::timestamptz, 'UTC'))";

    /// <summary>
    /// A SQL table expression with the <c>units</c> of each product on order at <c>@now</c>. An order counts until it
    /// is received or its expected day has passed, because not every shop reports deliveries. For shops that do, units
    /// overdue from the last two months are <c>late</c>.
    /// </summary>
    public const string Ordered = $"""
        ordered as (
            select product_id,
                   least(coalesce(sum(missing) filter (where {IsDue}), 0), 2147483647) as units,
                   least(coalesce(sum(missing) filter (where not {IsDue}), 0), 2147483647) as late
            from (select *, quantity - received_quantity as missing from purchase_orders) as placed
            where cancelled_at is null and received_quantity < quantity and expected_at > @now - interval '60 days'
              and ({IsDue} or exists (select from purchase_orders where received_quantity > 0))
            group by product_id
        )
        """;

    /// <summary>A SQL expression that maps a row of <c>purchase_orders</c> to one of <see cref="States"/>.</summary>
    public const string State = """
        case when cancelled_at is not null then 'cancelled'
             when received_quantity >= purchase_orders.quantity then 'received'
             when received_quantity > 0 then 'partly_received'
             else 'placed' end
        """;

    private const string Orders = $"""
        orders as (
            select purchase_orders.*, products.name, {State} as state,
                   cancelled_at is null and received_quantity < quantity and not {IsDue} as late
            from purchase_orders
            left join products using (product_id)
        )
        """;

    public static IReadOnlyList<string> States { get; } = ["placed", "partly_received", "received", "cancelled"];

    /// <summary>Returns orders, newest first.</summary>
    /// <param name="state">One of <see cref="States"/>; null for all.</param>
    /// <param name="supplier">The supplier to filter by, or null for all.</param>
    /// <param name="late">Whether to return only late orders or only the others, or null for all.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<PurchaseOrder>> ReadAsync(
        string? state, string? supplier, bool? late, int skip, int count, CancellationToken cancellation)
    {
        // Filtering on the columns directly lets PostgreSQL find the few open orders by index.
        var open = state is "placed" or "partly_received"
            ? "and cancelled_at is null and received_quantity < quantity"
            : "";
        var sql = $"""
            with {Orders}
            select * from orders
            where (@state is null or state = @state) and (@supplier is null or supplier = @supplier)
              and (@late is null or late = @late) {open}
            order by placed_at desc, order_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<PurchaseOrder>(
            sql, new { state, supplier, late, skip, count, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Returns the number of units of a product that are on order.</summary>
    public Task<int> ReadOnOrderAsync(string productId, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<int>(
            $"with {Ordered} select coalesce(sum(units), 0)::int from ordered where product_id = @productId",
            new { productId, now = clock.GetUtcNow() },
            cancellation);

    /// <summary>Records an order that was placed without a proposal.</summary>
    /// <param name="order">The order. Omitted values come from the product's supply terms.</param>
    /// <param name="by">The client name of the API key.</param>
    /// <param name="leadTimeDays">The lead time to use if neither the product nor its supplier has one.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>The order, or null if the product is in neither the catalogue nor any sale.</returns>
    public async Task<PurchaseOrder?> PlaceAsync(
        ManualOrderRequest order, string by, int leadTimeDays, CancellationToken cancellation)
    {
        const string Sql = $"""
            insert into purchase_orders (order_id, product_id, supplier, unit_cost, quantity, placed_at, placed_by,
                expected_at)
            select @orderId, @ProductId, coalesce(@Supplier, supplier), coalesce(@UnitCost, unit_cost, cost), @Quantity,
                   @now, @by,
                   coalesce(@ExpectedAt, @now + make_interval(days => coalesce(lead_time_days, @leadTimeDays)))
            from (select @ProductId as product_id) as sent
            left join products using (product_id)
            left join ({SupplyStore.Terms}) as terms using (product_id)
            where version is not null or exists (select from order_lines where product_id = @ProductId)
            """;

        var orderId = Guid.CreateVersion7();
        return await ChangeAsync(
            orderId,
            Sql,
            new
            {
                orderId,
                order.ProductId,
                order.Supplier,
                order.UnitCost,
                order.Quantity,
                ExpectedAt = order.ExpectedAt?.ToUniversalTime(),
                by,
                leadTimeDays,
                now = clock.GetUtcNow(),
            },
            cancellation);
    }

    /// <summary>
    /// Changes an order's quantity or expected day, unless it was cancelled or more units have already arrived.
    /// </summary>
    /// <returns>The current order, or null if it does not exist.</returns>
    public Task<PurchaseOrder?> ChangeAsync(Guid orderId, PlacedOrder change, CancellationToken cancellation) =>
        ChangeAsync(
            orderId,
            """
            update purchase_orders
            set quantity = coalesce(@Quantity, quantity), expected_at = coalesce(@ExpectedAt, expected_at)
            where order_id = @orderId and cancelled_at is null
              and (@Quantity is null or received_quantity <= @Quantity)
            """,
            new { orderId, change.Quantity, ExpectedAt = change.ExpectedAt?.ToUniversalTime() },
            cancellation);

    /// <summary>Records the total units received, unless the order was cancelled or is for fewer units.</summary>
    /// <returns>The current order, or null if it does not exist.</returns>
    public Task<PurchaseOrder?> ReceiveAsync(Guid orderId, int quantity, CancellationToken cancellation) =>
        ChangeAsync(
            orderId,
            """
            update purchase_orders set received_quantity = @quantity, received_at = @now
            where order_id = @orderId and cancelled_at is null and quantity >= @quantity
              and received_quantity <> @quantity
            """,
            new { orderId, quantity, now = clock.GetUtcNow() },
            cancellation);

    /// <summary>Cancels the undelivered part of an order. Cancelling it again changes nothing.</summary>
    /// <returns>The current order, or null if it does not exist.</returns>
    public Task<PurchaseOrder?> CancelAsync(Guid orderId, string by, CancellationToken cancellation) =>
        ChangeAsync(
            orderId,
            """
            update purchase_orders set cancelled_at = @now, cancelled_by = @by
            where order_id = @orderId and cancelled_at is null and received_quantity < quantity
            """,
            new { orderId, by, now = clock.GetUtcNow() },
            cancellation);

    private async Task<PurchaseOrder?> ChangeAsync(
        Guid orderId, string change, object parameters, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await connection.ExecuteAsync(change, parameters, cancellation);
        return await connection.QuerySingleOrDefaultAsync<PurchaseOrder>(
            $"with {Orders} select * from orders where order_id = @orderId",
            new { orderId, now = clock.GetUtcNow() },
            cancellation);
    }
}
