using Npgsql;

namespace Ecom.FeatureStore.Storage;

/// <summary>The query for orders of a time, and what its columns mean.</summary>
internal static class OrderQuery
{
    /// <summary>Each order, followed by its lines, from <c>$1</c> and before <c>$2</c>.</summary>
    public const string Sql = """
        with refunds as (
            select coalesce(r.order_id, bought.reference) as order_id, sum(r.amount)::bigint as amount
            from shop_events r
            left join lateral (
                select o.reference
                from shop_events o
                where r.order_id is null and o.kind = 'OrderPlaced' and o.customer = r.customer and o.at <= r.at
                order by o.at desc, o.id desc
                limit 1) bought on true
            where r.kind = 'OrderRefunded' and r.at < $2
            group by 1)
        select e.id, e.kind, e.reference, coalesce(e.customer, i.customer), e.anonymous, e.at, e.amount, e.product,
            e.quantity, exists (
                select from shop_events c
                where e.kind = 'OrderPlaced' and c.kind = 'OrderCancelled' and c.reference = e.reference
                    and c.at < $2),
            coalesce(refunds.amount, 0), e.list_amount, e.cost, e.coupon
        from shop_events e
        cross join browser_owner(case when e.customer is null then e.anonymous end, e.at) as i (customer)
        left join refunds on e.kind = 'OrderPlaced' and refunds.order_id = e.reference
        where e.kind in ('OrderPlaced', 'ProductBought') and e.at >= $1 and e.at < $2
        order by e.at, e.id, e.line
        """;

    /// <summary>The row of an order, without its lines.</summary>
    public static OrderRow Order(NpgsqlDataReader row)
    {
        var customer = row.IsDBNull(3) ? null : row.GetString(3);
        return new OrderRow
        {
            OrderId = row.GetString(2),
            CustomerId = customer,
            AnonymousId = customer is null && !row.IsDBNull(4) ? row.GetString(4) : null,
            At = new DateTimeOffset(row.GetDateTime(5)),
            Amount = row.GetInt64(6),
            Cancelled = row.GetBoolean(9),
            Refunded = row.GetInt64(10),
            Coupon = row.IsDBNull(13) ? null : row.GetString(13),
            Lines = [],
        };
    }

    /// <summary>The row of a product that was bought.</summary>
    public static OrderRowLine Line(NpgsqlDataReader row) => new()
    {
        ProductId = row.GetString(7),
        Quantity = row.GetInt64(8),
        Amount = row.GetInt64(6),
        ListAmount = row.GetFieldValue<long?>(11),
        Cost = row.GetFieldValue<long?>(12),
        Coupon = row.IsDBNull(13) ? null : row.GetString(13),
    };
}
