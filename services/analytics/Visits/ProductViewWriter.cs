using Ecom.Contracts.Behaviour;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Visits;

/// <summary>Counts each product's views and additions to a cart, in the open transaction.</summary>
internal static class ProductViewWriter
{
    private const int BatchesPerSum = 50;

    public static async Task AddAsync(
        NpgsqlConnection connection, List<Interaction> items, Shop shop, CancellationToken cancellation)
    {
        const string Add = """
            insert into new_product_views (days, product_ids, views, carts) values (@Days, @Products, @Views, @Carts)
            returning batch_id
            """;
        const string Sum = """
            with batches as (delete from new_product_views returning *),
            counts as (
                select c.* from batches, unnest(days, product_ids, views, carts) as c (day, product_id, views, carts)
            ),
            daily as (
                insert into daily_product_views as d (day, product_id, views, carts)
                select day, product_id, sum(views), sum(carts) from counts group by 1, 2
                on conflict (day, product_id) do update
                set views = d.views + excluded.views, carts = d.carts + excluded.carts
            )
            insert into monthly_product_views as m (month, product_id, views, carts)
            select date_trunc('month', day::timestamp), product_id, sum(views), sum(carts) from counts group by 1, 2
            on conflict (month, product_id) do update
            set views = m.views + excluded.views, carts = m.carts + excluded.carts
            """;

        var groups = items
            .Where(item =>
                item is { Kind: InteractionKind.ProductViewed or InteractionKind.ProductAdded, ProductId: not null })
            .ToLookup(item => (Day: shop.GetDay(item.OccurredAt), item.ProductId), item => item.Kind);
        var arguments = new
        {
            Days = groups.Select(group => group.Key.Day).ToArray(),
            Products = groups.Select(group => group.Key.ProductId).ToArray(),
            Views = groups.Select(group => group.Count(kind => kind == InteractionKind.ProductViewed)).ToArray(),
            Carts = groups.Select(group => group.Count(kind => kind == InteractionKind.ProductAdded)).ToArray(),
        };
        if (groups.Count > 0
            && await connection.ExecuteScalarAsync<long>(Add, arguments, cancellation) % BatchesPerSum == 0)
        {
            await connection.ExecuteAsync(Sum, null, cancellation);
        }
    }
}
