namespace Ecom.Forecasting.Sales;

/// <summary>Sums the order lines of products. The stock is as reported, without the sales since then.</summary>
internal static class ProductTotalQuery
{
    public const string Sql = """
        select id as product_id, sold.units, sold.revenue, sold.net_sales,
            (select told_stock from products where product_id = id) as stock
        from unnest(@ids) as id, lateral (
            select coalesce(sum(units), 0)::bigint as units, coalesce(sum(revenue), 0)::bigint as revenue,
                coalesce(sum(net_sales), 0)::bigint as net_sales
            from order_lines where product_id = id and day >= @from) sold
        """;
}
