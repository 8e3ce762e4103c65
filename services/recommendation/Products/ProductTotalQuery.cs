namespace Ecom.Recommendation.Products;

/// <summary>Reads the order counts and the stock of products.</summary>
internal static class ProductTotalQuery
{
    public const string Sql = """
        select id as product_id, (select stock from products where product_id = id),
            (select coalesce(sum(orders), 0) from product_days where product_id = id and day >= @from) order_lines
        from unnest(@ids) as id
        """;
}
