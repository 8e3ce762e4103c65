using Ecom.Profiling.Algorithms.Clusters;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Clusters;

/// <summary>Reads what clustering needs about customers, in the same way for training and for assigning.</summary>
internal static class BuyerReader
{
    private const string Orders = """
        select p.customer_id, p.birth_year, p.gender, o.products, o.discounted is true as has_discount,
               (select sum(amount) > 0 from refunds r where r.order_id = o.order_id) is true as has_refund
        from profiles p cross join lateral (
            select * from (
                select order_id, placed_at, products, discounted from customer_orders
                where customer_id = p.customer_id offset 0) own
            order by placed_at desc, order_id limit @MaxOrders) o
        where p.customer_id = any(@ids)
          and (select granted from consents where customer_id = p.customer_id and purpose = 'profiling') is not false
          and not exists (select from known_fraud f where f.customer_id = p.customer_id offset 0)
        order by p.customer_id, o.placed_at, o.order_id
        """;

    private const string Products = """
        select product_id, coalesce(group_name, name, product_id), coalesce(categories, '{}'), price
        from unnest(@ordered) as product_id left join products using (product_id) where is_charge is not true
        """;

    /// <summary>Returns the customers who have ordered goods, except objectors and known fraud.</summary>
    public static async Task<Dictionary<string, Buyer>> ReadAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        var orders = await connection.QueryAsync<
            (string CustomerId, int? BirthYear, string? Gender, string[] Products, bool HasDiscount, bool HasRefund)>(
            Orders, new { ids, Buyer.MaxOrders }, cancellation);
        var ordered = orders.SelectMany(order => order.Products).Distinct().ToArray();
        var rows = await connection.QueryAsync<(string Id, string Name, string[] Levels, long? Price)>(
            Products, new { ordered }, cancellation);
        var goods = rows.ToDictionary(row => row.Id, row => new OrderedProduct(row.Name, row.Levels, row.Price));
        return orders.Where(order => order.Products.Any(goods.ContainsKey))
            .GroupBy(order => (order.CustomerId, order.BirthYear, order.Gender), order => new BuyerOrder(
                [.. order.Products.Where(goods.ContainsKey).Select(id => goods[id])],
                order.HasDiscount,
                order.HasRefund))
            .ToDictionary(own => own.Key.CustomerId, own => new Buyer([.. own], own.Key.BirthYear, own.Key.Gender));
    }
}
