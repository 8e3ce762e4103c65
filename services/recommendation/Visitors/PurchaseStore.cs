using Ecom.Algorithms.Repurchase;
using Ecom.Contracts.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Stores refunds, and reads what visitors have bought and kept.</summary>
internal sealed class PurchaseStore(NpgsqlDataSource database)
{
    /// <summary>
    /// Returns each visitor's purchases from their newest 100 orders, up to 2,000 lines. Cancelled orders, fully
    /// refunded orders and returned units are left out.
    /// </summary>
    public static async Task<ILookup<string, Purchase>> ReadAsync(
        NpgsqlConnection connection, string[] buyers, CancellationToken cancellation)
    {
        const string Sql = """
            select buyer, product_id, day, units
            from unnest(@buyers) as buyer, lateral (
                select product_id, day, coalesce(quantity, 1) - case when refunded is null then 0 else (
                    select least(coalesce(sum(r.quantities[array_position(r.products, product_id)]), 0), 1e9)::int
                    from refunds r where r.order_id = o.order_id) end as units
                from (
                    select order_id, products, quantities, total,
                        coalesce(day, (recorded_at at time zone 'utc')::date) - date '1970-01-01' as day,
                        (select sum(r.total) from refunds r where r.order_id = b.order_id) as refunded
                    from bought_orders b
                    where visitor = buyer and not cancelled
                    order by 5 desc, order_id
                    limit 100) o, unnest(products, quantities) as line (product_id, quantity)
                where product_id is not null and (refunded >= nullif(total, 0)) is not true
                order by day desc
                limit 2000) lines
            where units > 0
            """;

        var rows = buyers is []
            ? []
            : await connection.QueryAsync<(string Buyer, string Product, int Day, int Units)>(
                Sql, new { buyers }, cancellation);
        return rows.ToLookup(row => row.Buyer, row => new Purchase(row.Product, row.Day, row.Units));
    }

    public async Task<ILookup<string, Purchase>> ReadAsync(string[] buyers, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadAsync(connection, buyers, cancellation);
    }

    /// <summary>Returns the buyers of the newest orders, except those who object to profiling.</summary>
    public async Task<IReadOnlyList<string>> ReadBuyersAsync(int orders, CancellationToken cancellation)
    {
        const string Sql = """
            select visitor from (select visitor from bought_orders order by recorded_at desc limit @orders) newest
            where visitor is not null and (
                select granted from profiling_consents where visitor like 'c:%' and customer_id = substr(visitor, 3))
                is not false
            group by visitor
            order by md5(visitor)
            """;

        return await database.QueryAsync<string>(Sql, new { orders }, cancellation);
    }

    /// <summary>Replaces the refunds of changed orders and adds others once, in the open transaction.</summary>
    public static Task SaveRefundsAsync(
        NpgsqlConnection connection,
        OrderChanged[] changes,
        IEnumerable<OrderRefunded> refunds,
        CancellationToken cancellation)
    {
        const string Sql = """
            delete from refunds where order_id = any(@changed);
            insert into refunds (order_id, event_id, products, quantities, total)
            select * from json_to_recordset(@rows::json)
                as sent (order_id text, event_id uuid, products text[], quantities int[], amount bigint)
            on conflict do nothing
            """;

        var rows = changes
            .SelectMany(one => one.Current.Refunds, (one, refund) => refund with { OrderId = one.OrderId })
            .Concat(refunds)
            .Select(refund => new
            {
                refund.OrderId,
                refund.EventId,
                Products = refund.Lines.Select(line => line.ProductId),
                Quantities = refund.Lines.Select(line => line.Quantity),
                refund.Total.Amount,
            });
        var changed = Array.ConvertAll(changes, one => one.OrderId);
        return connection.ExecuteAsync(Sql, new { changed, rows = JsonRows.Serialize(rows) }, cancellation);
    }
}
