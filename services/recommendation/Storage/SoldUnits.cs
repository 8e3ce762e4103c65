using Ecom.Contracts.Orders;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Recommendation.Storage;

/// <summary>What a live order took of the stock that the shop sent last: a row of table <c>sold_units</c>.</summary>
/// <remarks>Each order costs its own lines, however many came before it: the products keep what is left over.</remarks>
internal sealed record SoldUnits(string ProductId, string OrderId, int Units, DateTimeOffset PlacedAt)
{
    public static IReadOnlyCollection<SoldUnits> Of(OrderPlaced order) =>
        [.. order.Lines.Select(line => new SoldUnits(line.ProductId, order.OrderId, line.Quantity, order.PlacedAt))];

    /// <summary>Notes what was sold, in the open transaction, behind the orders themselves.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<SoldUnits> sold, CancellationToken cancellation)
    {
        // Locked first, so that of two orders for the last units the second sees the first. A sale of what is sold out
        // or unknown is noted too: it may have overtaken the stock that it was taken from.
        const string Sql = """
            select from products where product_id = any(@Products) and left_over is not null
            order by product_id for update;
            with noted as (
                insert into sold_units (order_id, product_id, units, placed_at)
                select order_id, product_id, units, placed_at
                from unnest(@Orders, @Products, @Units, @Times) as sold (order_id, product_id, units, placed_at)
                left join products using (product_id)
                where (products.product_id is null or (left_over is not null and placed_at > told_at))
                  and not exists (select from bought_orders b where b.order_id = sold.order_id and cancelled)
                on conflict do nothing
                returning product_id, units
            ), taken as (
                select product_id, sum(units)::int as units from noted group by product_id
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

    /// <summary>Puts back what a cancelled order took, in the open transaction.</summary>
    public static Task ReturnAsync(NpgsqlConnection connection, string orderId, CancellationToken cancellation)
    {
        const string Sql = """
            with back as (
                delete from sold_units where order_id = @orderId returning product_id, units, placed_at
            ), held as materialized (
                select product_id, units from products join back using (product_id)
                where placed_at > told_at
                order by product_id
                for update of products
            )
            update products
            set left_over = left_over + units,
                updated_at = case when left_over <= 0 then clock_timestamp() else updated_at end
            from held
            where products.product_id = held.product_id
            """;

        return connection.ExecuteAsync(Sql, new { orderId }, cancellation);
    }
}
