using Ecom.Contracts.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// The units that a live order took from the last reported stock, as a row of the table <c>sold_units</c>.
/// </summary>
/// <remarks>Products store their remaining stock, so the cost of an order depends only on its own lines.</remarks>
internal sealed record SoldUnitsRow(string ProductId, string OrderId, int Units, DateTimeOffset PlacedAt)
{
    public static IReadOnlyCollection<SoldUnitsRow> From(OrderPlaced order) =>
        [.. order.Lines.Select(line => new SoldUnitsRow(line.ProductId, order.OrderId, line.Quantity, order.PlacedAt))];

    /// <summary>Records sold units in the open transaction. Call it after the orders have been written.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<SoldUnitsRow> sold, CancellationToken cancellation)
    {
        // Locks first, so that the second of two orders for the last units sees the first. Sales of sold-out or unknown
        // products are recorded too, because they may have arrived before their stock update.
        const string Sql = """
            select from products where product_id = any(@Products) and left_over is not null
            order by product_id for update;
            with inserted as (
                insert into sold_units (order_id, product_id, units, placed_at)
                select order_id, product_id, units, placed_at
                from unnest(@Orders, @Products, @Units, @Times) as sold (order_id, product_id, units, placed_at)
                left join products using (product_id)
                where (products.product_id is null or (left_over is not null and placed_at > told_at))
                  and not exists (select from bought_orders b where b.order_id = sold.order_id and cancelled)
                on conflict do nothing
                returning product_id, units
            ), taken as (
                select product_id, sum(units)::int as units from inserted group by product_id
            )
            update products
            set left_over = left_over - units,
                updated_at = case when left_over between 1 and units then clock_timestamp() else updated_at end
            from taken
            where products.product_id = taken.product_id
            """;

        return sold.Count == 0 ? Task.CompletedTask : connection.ExecuteAsync(
            Sql,
            new
            {
                Products = sold.Select(one => one.ProductId).ToArray(),
                Orders = sold.Select(one => one.OrderId).ToArray(),
                Units = sold.Select(one => one.Units).ToArray(),
                Times = sold.Select(one => one.PlacedAt.ToUniversalTime()).ToArray(),
            },
            cancellation);
    }

    /// <summary>Returns the units of cancelled orders to stock, in the open transaction.</summary>
    public static Task ReturnAsync(NpgsqlConnection connection, string[] orders, CancellationToken cancellation)
    {
        const string Sql = """
            with back as (
                delete from sold_units where order_id = any(@orders) returning product_id, units, placed_at
            ), held as materialized (
                select product_id, units from products join (
                    select product_id, sum(units)::int as units from products join back using (product_id)
                    where placed_at > told_at group by product_id) returned using (product_id)
                order by product_id
                for update of products
            )
            update products
            set left_over = left_over + units,
                updated_at = case when left_over <= 0 then clock_timestamp() else updated_at end
            from held
            where products.product_id = held.product_id
            """;

        return connection.ExecuteAsync(Sql, new { orders }, cancellation);
    }
}
