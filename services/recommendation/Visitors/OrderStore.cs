using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Tracks orders in the table <c>bought_orders</c>, for cancellations and buying habits.</summary>
internal sealed class OrderStore(NpgsqlDataSource database)
{
    /// <summary>A cancelled order must be subtracted from popularity for as long as its day counts.</summary>
    public const int RetentionDays = ProductDayWriter.RetentionDays;

    /// <summary>The age from which an order may be missing.</summary>
    public const int MinRetentionDays = 90;

    private const int BatchSize = 5_000;

    /// <summary>
    /// Records orders in the transaction that records their purchases. An order that was cancelled before it arrived is
    /// reversed immediately.
    /// </summary>
    public static async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<Basket> baskets, CancellationToken cancellation)
    {
        // An array of arrays would have to be rectangular, so products are joined with a character that no ID contains.
        const string Sql = """
            insert into bought_orders (order_id, visitor, products, day, placed_at, quantities, total)
            select order_id, visitor, string_to_array(products, e'\n'), day, placed_at,
                string_to_array(quantities, ',')::int[], total
            from unnest(@Orders, @Visitors, @Products, @Days, @Times, @Quantities, @Totals)
                as placed (order_id, visitor, products, day, placed_at, quantities, total)
            order by order_id
            on conflict (order_id) do update
            set visitor = excluded.visitor, products = excluded.products, day = excluded.day,
                placed_at = excluded.placed_at, quantities = excluded.quantities, total = excluded.total
            returning order_id, cancelled
            """;

        Basket[] orders = [.. baskets.DistinctBy(basket => basket.OrderId)];
        if (orders.Length == 0)
        {
            return;
        }

        var recorded = await connection.QueryAsync<(string OrderId, bool Cancelled)>(
            Sql,
            new
            {
                Orders = orders.Select(order => order.OrderId).ToArray(),
                Visitors = orders.Select(order => order.Visitor).ToArray(),
                Products = orders.Select(order => string.Join('\n', order.Products)).ToArray(),
                Days = orders.Select(order => order.Day.ToDateTime(TimeOnly.MinValue)).ToArray(),
                Quantities = orders.Select(order => string.Join(',', order.Quantities)).ToArray(),
                Totals = orders.Select(order => order.Total).ToArray(),
                Times = orders.Select(order => order.PlacedAt.UtcDateTime).ToArray(),
            },
            cancellation);
        string[] cancelled = [.. recorded.Where(order => order.Cancelled).Select(order => order.OrderId)];
        if (cancelled.Length > 0)
        {
            await ReverseAsync(connection, cancelled, cancellation);
        }
    }

    /// <summary>Reverses orders in the open transaction, once each, either now or when they arrive.</summary>
    public static async Task CancelAsync(NpgsqlConnection connection, string[] orders, CancellationToken cancellation)
    {
        const string Sql = """
            insert into bought_orders (order_id, cancelled) select unnest(@orders), true
            on conflict (order_id) do update set cancelled = true where not bought_orders.cancelled
            returning order_id
            """;

        if (await connection.QueryAsync<string>(Sql, new { orders }, cancellation) is [_, ..] cancelled)
        {
            await ReverseAsync(connection, [.. cancelled], cancellation);
            await SoldUnitsRow.ReturnAsync(connection, [.. cancelled], cancellation);
        }
    }

    /// <summary>Deletes orders that are too old to be cancelled, a few thousand at a time.</summary>
    public async Task PruneAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with forgotten as (
                delete from bought_orders
                where ctid = any(array(
                    select ctid from bought_orders
                    where recorded_at < now() - make_interval(days => @RetentionDays)
                    order by recorded_at
                    limit @BatchSize))
                returning order_id
            )
            delete from sold_units where order_id = any(array(select order_id from forgotten))
            """;

        await database.ExecuteAsync(Sql, new { RetentionDays, BatchSize }, cancellation);
    }

    // A product in another order of the same visitor stays purchased. Rows are locked in key order, as in all writers.
    private static Task ReverseAsync(NpgsqlConnection connection, string[] orders, CancellationToken cancellation)
    {
        const string Sql = """
            with undone as (
                select distinct visitor, product_id
                from bought_orders, unnest(products) as product_id
                where order_id = any(@orders)
            ), held as materialized (
                select visitor, product_id from visitor_products
                join undone using (visitor, product_id)
                where not exists (
                    select from bought_orders other
                    where other.visitor = undone.visitor and not other.cancelled
                      and undone.product_id = any(other.products))
                order by visitor, product_id
                for update of visitor_products
            )
            update visitor_products set bought = false
            from held
            where visitor_products.visitor = held.visitor and visitor_products.product_id = held.product_id
            """;

        return connection.ExecuteAsync(Sql, new { orders }, cancellation);
    }
}
