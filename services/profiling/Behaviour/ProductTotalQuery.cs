namespace Ecom.Profiling.Behaviour;

/// <summary>Sums the net sales of products in one scan, which is too rare to justify an index.</summary>
internal static class ProductTotalQuery
{
    public const string Sql = """
        select product_id, coalesce(sum(net), 0)::bigint as net_sales
        from (select distinct unnest(@ids) as product_id) asked left join (
            select product_id, net from orders, unnest(products, net_amounts) as line (product_id, net)
            where placed_at >= @from) sold using (product_id)
        group by product_id
        """;
}
