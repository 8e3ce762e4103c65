using Ecom.Profiling.Events;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>Computes customers' interests from their orders, returns and interactions.</summary>
/// <remarks>Weights are relative to an order, which has weight 1, and have a half-life of 60 days.</remarks>
internal sealed class InterestStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    // A refund slightly outweighs its order, because the customer does not want more of the product.
    private const double RefundWeight = -1.2;

    // Shares below 0.01 are omitted.
    private const string InterestsSql = $$"""
        with owners as ({{ActivityQuery.Owners}}), said as (
            select customer_id, product_id, weight * {{ActivityQuery.Decay}} as weight
            from owners cross join lateral ({{ActivityQuery.Products}}) as touched
            union all
            select customer_id, unnest(products),
                   power(0.5, date_part('epoch', @now - placed_at) / 86400 / {{ActivityQuery.HalfLife}})
            from customer_orders where customer_id = any(@Ids)
            union all
            select r.customer_id, unnest(r.products),
                   @returned * power(0.5, date_part('epoch', @now - o.placed_at) / 86400 / {{ActivityQuery.HalfLife}})
            from customer_refunds r join orders o using (order_id) where r.customer_id = any(@Ids)
        ), liked as (
            select customer_id, product_id, sum(weight) as weight from said group by customer_id, product_id
        ), known as (
            select customer_id, categories, brand, price_level, weight,
                   sum(abs(weight)) over (partition by customer_id) + 1 as of_all
            from liked join products using (product_id) where not is_charge
        ), shares as (
            select customer_id, kind, name, round((sum(weight) / max(of_all))::numeric, 3) as share
            from known cross join lateral (
                select 1 as kind, unnest(categories) as name
                union all select 2, brand where brand is not null
                union all select 3, price_level where price_level is not null
            ) of_product
            group by customer_id, kind, name
        ), liking as (
            select customer_id,
                   coalesce(jsonb_object_agg(name, share) filter (where kind = 1 and abs(share) >= 0.01), '{}') as
                       categories,
                   coalesce(jsonb_object_agg(name, share) filter (where kind = 2 and abs(share) >= 0.01), '{}') as
                       brands,
                   (array_agg(name order by share desc, name) filter (where kind = 3 and share > 0))[1] as
                       price_level
            from shares group by customer_id
        ), bought as (
            select customer_id, round(avg(discounted::int), 3) as discounts
            from customer_orders where customer_id = any(@Ids) group by customer_id
        ), habits as (
            select customer_id, mode() within group (order by extract(hour from hour at time zone @zone)) as hour,
                   mode() within group (order by device) as device
            from owners cross join lateral (
                select hour, max(device) as device from ({{ActivityQuery.Hours}}) hours group by hour) as active
            group by customer_id
        )
        select customer_id, jsonb_build_object(
            'categories', coalesce(categories, '{}'), 'brands', coalesce(brands, '{}'), 'priceLevel', price_level,
            'discounts', discounts, 'hour', hour, 'device', device)::text
        from unnest(@Ids) as customer_id
        left join liking using (customer_id) left join bought using (customer_id)
        left join habits using (customer_id)
        where coalesce(liking.customer_id, bought.customer_id, habits.customer_id) is not null
        """;

    private const double MinWeight = 0.005;

    /// <summary>Returns the interests of the given customers, as the JSON of <see cref="CustomerInterests"/>.</summary>
    public async Task<IReadOnlyDictionary<string, string>> ReadAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> customerIds, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var rows = await connection.QueryAsync<(string Customer, string Interests)>(
            InterestsSql,
            new
            {
                Ids = customerIds.ToArray(),
                now = now.UtcDateTime,
                since = now.AddDays(-ActivityQuery.ActiveDays),
                returned = RefundWeight,
                zone = shop.TimeZone.Id,
            },
            cancellation);
        return rows.ToDictionary(row => row.Customer, row => row.Interests);
    }

    /// <summary>Assigns each product to the low, middle or high third of prices.</summary>
    public async Task UpdatePriceLevelsAsync(CancellationToken cancellation)
    {
        const string Sql = """
            update products p set price_level = ranked.level
            from (
                select product_id, (array['low', 'middle', 'high'])[ntile(3) over (order by price, product_id)] as level
                from products where price is not null and not is_charge
            ) ranked
            where ranked.product_id = p.product_id and p.price_level is distinct from ranked.level
            """;

        await database.ExecuteAsync(Sql, null, cancellation);
    }

    /// <summary>Deletes weights that have decayed and hours that are no longer needed.</summary>
    public async Task PruneAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            delete from touched_products where abs(weight) * {ActivityQuery.Decay} < @MinWeight;
            delete from active_hours where hour < @before;
            """;

        var now = clock.GetUtcNow();
        await database.ExecuteAsync(
            Sql,
            new { now, MinWeight, before = now.AddDays(-ActivityQuery.ActiveDays) },
            cancellation,
            timeoutSeconds: 0);
    }
}
