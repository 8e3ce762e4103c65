using Ecom.Algorithms.Repurchase;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Replenishment;

/// <summary>Reads what people have bought and kept, except those who object to profiling.</summary>
internal static class PurchaseReader
{
    /// <summary>Returns the purchases of each buyer and variant group, from the buyer's newest 100 orders.</summary>
    public static async Task<IEnumerable<GroupPurchases>> ReadAsync(
        NpgsqlConnection connection, Buyer[] buyers, TimeZoneInfo zone, CancellationToken cancellation)
    {
        const string Columns = "order_id, placed_at, products, quantities";
        const string Sql = $"""
            select coalesce(buyer.customer_id, buyer.guest_id), coalesce(known.group_id, line.product_id),
                coalesce((
                    select days from repurchase_intervals
                    where group_id = coalesce(known.group_id, line.product_id)), 0),
                line.product_id, day, units
            from unnest(@Customers, @Guests) as buyer (customer_id, guest_id)
            cross join lateral (
                select product_id, day,
                    case when is_refunded then kept_quantity(order_id, product_id)
                        else sum(coalesce(quantity, 1)) end as units
                from (
                    select {Columns}, (placed_at at time zone @zone)::date - date '1970-01-01' as day,
                        (select true from refunds where order_id = own.order_id limit 1) as is_refunded
                    from (
                        select {Columns} from orders where customer_id = buyer.customer_id
                        union all
                        select {Columns} from orders where anonymous_id = buyer.guest_id
                        union all
                        select {Columns} from customer_browsers b cross join lateral (
                            select {Columns} from orders where anonymous_id = b.anonymous_id offset 0) o
                        where b.customer_id = buyer.customer_id and owns(b, placed_at) offset 0) own
                    where (select true from cancelled_orders where order_id = own.order_id) is null
                    order by day desc, order_id limit 100
                ) newest, unnest(products, quantities) as ordered (product_id, quantity)
                group by day, order_id, is_refunded, product_id order by day desc limit 2000
            ) line
            left join lateral (
                select group_id, is_charge from products where product_id = line.product_id limit 1) known on true
            where units > 0 and known.is_charge is not true and (
                select granted from consents where customer_id = buyer.customer_id and purpose = 'profiling'
            ) is not false
            """;

        var values = new
        {
            Customers = Array.ConvertAll(buyers, buyer => buyer.CustomerId),
            Guests = Array.ConvertAll(buyers, buyer => buyer.GuestId),
            zone = zone.Id,
        };
        var rows = await connection
            .QueryAsync<(string Buyer, string Group, int TypicalDays, string Product, int Day, long Units)>(
                Sql, values, cancellation);
        return rows.GroupBy(
            row => (row.Buyer, row.Group, row.TypicalDays),
            row => new Purchase(row.Product, row.Day, row.Units),
            (key, lines) => new GroupPurchases(key.Buyer, key.Group, key.TypicalDays, [.. lines]));
    }

    /// <summary>Returns the buyers of the newest orders, in a random but stable order.</summary>
    public static Task<List<Buyer>> SampleAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id, guest_id from (
                select distinct coalesce(o.customer_id, b.customer_id) as customer_id,
                    case when b.customer_id is null then o.anonymous_id end as guest_id
                from (select customer_id, anonymous_id, placed_at from orders order by 3 desc limit @MaxOrders) o
                left join customer_browsers b on b.anonymous_id = o.anonymous_id and owns(b, placed_at)
            ) buyers order by md5(coalesce(customer_id, guest_id))
            """;

        return connection.QueryAsync<Buyer>(Sql, new { RepurchaseCounts.MaxOrders }, cancellation);
    }
}

/// <summary>A customer, or else the browser of a guest.</summary>
internal sealed record Buyer(string? CustomerId, string? GuestId);

/// <summary>A buyer's purchases of one variant group, with the stored interval that is typical of it.</summary>
internal sealed record GroupPurchases(string BuyerId, string GroupId, int TypicalDays, Purchase[] Lines);
