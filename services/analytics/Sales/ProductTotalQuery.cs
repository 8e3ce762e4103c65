namespace Ecom.Analytics.Sales;

/// <summary>Sums the ordered units of products in one scan, which is too rare to justify an index.</summary>
internal static class ProductTotalQuery
{
    public const string Sql = """
        select product_id, coalesce(units, 0) as units, coalesce(net, 0) as net_sales
        from unnest(@ids) as product_id left join (
            select product_id, sum(units) as units, sum(gross - discounts)::bigint as net from sale_lines
            where product_id = any(@ids) and kind in ('order', 'edit') and day >= @from
            group by product_id) sold using (product_id)
        """;
}
