using Dapper;
using Ecom.Contracts.Customers;
using Ecom.Profiling.Events;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Profiles;

/// <summary>Computes profiles from customer activity and stores them in the <c>profiles</c> table.</summary>
internal static class ProfileTableStore
{
    // A customer who withdrew this consent is excluded from all audiences, predictions and reports, regardless of other
    // consents.
    private const string OptedOut = """
        exists (
            select from consents n
            where n.customer_id = c.customer_id and n.purpose = 'profiling' and not n.granted)
        """;

    /// <summary>The disputed part of the column <c>p.refunded</c>, which holds refunds and disputes together.</summary>
    public const string Disputed = """
        case when p.refunded = 0 then 0 else least(p.refunded, (
            select coalesce(sum(amount), 0)::bigint from customer_disputes d where d.customer_id = p.customer_id)) end
        """;

    private const string Columns = """
        customer_id, purposes, consents, country, region, city, gender, birth_year, registered_at, orders, spent,
        refunded, first_order_at, last_order_at, recency_days, age_days, last_seen_at, views, carts, traits, interests
        """;

    // The columns that are added to the profile "p" when it is read.
    private const string Extras = $"""
        segment, segment_version, segment_since,
        (select cluster_id from customer_clusters k where k.customer_id = p.customer_id) as cluster_id,
        (select (select name from clusters where cluster_id = k.cluster_id)
         from customer_clusters k where k.customer_id = p.customer_id) as cluster_name,
        (select to_char(birthday, 'MM-DD') from birthdays where birthdays.customer_id = p.customer_id) as birthday,
        exists (select from known_fraud f where f.customer_id = p.customer_id) as is_known_fraud,
        {Disputed} as disputed
        """;

    // Parameters: Ids, and Interests with each customer's interests as JSON or null.
    private const string Compute = $"""
        select c.customer_id,
               case when {OptedOut} or said.purposes is null or said.refuses_marketing
                   or exists (select from known_fraud f where f.customer_id = c.customer_id)
                   then array[]::text[] else said.purposes end as purposes,
               coalesce(said.consents, '[]') as consents, c.country, c.region, c.city, c.gender, c.birth_year,
               c.registered_at, coalesce(o.orders, 0)::int as orders, coalesce(o.spent, 0)::bigint as spent,
               coalesce(r.refunded, 0)::bigint as refunded, o.first_order_at,
               case when o.orders > 0 then greatest(o.last_order_at, ({PendingOrders.Last})) end as last_order_at,
               floor(extract(epoch from newest.placed_at - o.last_order_at) / 86400)::int as recency_days,
               floor(extract(epoch from newest.placed_at - o.first_order_at) / 86400)::int as age_days,
               greatest(c.last_seen_at, b.last_seen_at) as last_seen_at,
               (c.views + coalesce(b.views, 0))::bigint as views, (c.carts + coalesce(b.carts, 0))::bigint as carts,
               c.traits,
               coalesce(case when not {OptedOut} then asked.interests end::jsonb, jsonb_build_object()) as interests
        from unnest(@Ids, @Interests) as asked (customer_id, interests)
        join customers c using (customer_id)
        cross join (select max(placed_at) as placed_at from orders) newest
        left join lateral (
            select max(v.last_seen_at) as last_seen_at, sum(v.views) as views, sum(v.carts) as carts
            from customer_browsers link cross join lateral ({ActivityQuery.BrowserVisits}) v
            where link.customer_id = c.customer_id
        ) b on true
        left join lateral (
            select count(*) as orders, sum(spent) as spent, min(placed_at) as first_order_at,
                   max(placed_at) as last_order_at
            from customer_orders where customer_orders.customer_id = c.customer_id
        ) o on true
        left join lateral (
            select sum(amount) as refunded from customer_refunds where customer_refunds.customer_id = c.customer_id
        ) r on true
        left join lateral (
            select array_agg(purpose) filter (where granted) as purposes,
                   bool_or(purpose = 'marketing' and not granted) as refuses_marketing,
                   jsonb_agg(jsonb_build_object(
                       'purpose', purpose, 'granted', granted, 'source', source,
                       'at', to_char(at at time zone 'utc', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')) order by purpose)
                       as consents
            from consents where consents.customer_id = c.customer_id
        ) said on true
        """;

    static ProfileTableStore()
    {
        JsonColumn.Map<IReadOnlyDictionary<string, string>>();
        JsonColumn.Map<IReadOnlyList<Consent>>();
        JsonColumn.Map<CustomerInterests>();
    }

    /// <summary>
    /// Computes and stores the profiles of the given customers, and returns them with their current segments.
    /// </summary>
    public static async Task<IReadOnlyList<CustomerProfile>> BuildAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<string> customerIds,
        IReadOnlyDictionary<string, string> interests,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            with made as (
                insert into profiles ({Columns})
                {Compute}
                on conflict (customer_id) do update
                set purposes = excluded.purposes, consents = excluded.consents, country = excluded.country,
                    region = excluded.region, city = excluded.city, gender = excluded.gender,
                    birth_year = excluded.birth_year, registered_at = excluded.registered_at, orders = excluded.orders,
                    spent = excluded.spent, refunded = excluded.refunded, first_order_at = excluded.first_order_at,
                    last_order_at = excluded.last_order_at, recency_days = excluded.recency_days,
                    age_days = excluded.age_days, last_seen_at = excluded.last_seen_at, views = excluded.views,
                    carts = excluded.carts, traits = excluded.traits, interests = excluded.interests,
                    redis_position = excluded.redis_position
                returning *
            )
            select p.*, {Extras}
            from made p left join customer_segments using (customer_id)
            """;

        return await QueryAsync(connection, Sql, ToParameters(customerIds, interests), cancellation);
    }

    /// <summary>Returns stored profiles, and records that they are written to the cache again.</summary>
    public static async Task<IReadOnlyList<CustomerProfile>> TouchAsync(
        NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = $"""
            with touched as (update profiles set redis_position = default where customer_id = any(@ids) returning *)
            select p.*, {Extras}
            from touched p left join customer_segments using (customer_id)
            """;

        return await QueryAsync(connection, Sql, new { ids }, cancellation);
    }

    /// <summary>Computes a profile without storing it. Returns null for an unknown customer.</summary>
    public static async Task<CustomerProfile?> FindAsync(
        NpgsqlConnection connection,
        string customerId,
        IReadOnlyDictionary<string, string> interests,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            select p.*, {Extras}
            from ({Compute}) p left join customer_segments using (customer_id)
            """;

        var found = await QueryAsync(connection, Sql, ToParameters([customerId], interests), cancellation);
        return found.SingleOrDefault();
    }

    /// <summary>Returns the most recently built profiles, ordered by id.</summary>
    public static async Task<IReadOnlyList<CustomerProfile>> ReadAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> customerIds, CancellationToken cancellation)
    {
        const string Sql = $"""
            select p.*, {Extras}
            from profiles p left join customer_segments using (customer_id)
            where customer_id = any(@Ids) order by customer_id
            """;

        return await QueryAsync(connection, Sql, new { Ids = customerIds.ToArray() }, cancellation);
    }

    private static async Task<List<CustomerProfile>> QueryAsync(
        NpgsqlConnection connection, string sql, object parameters, CancellationToken cancellation)
    {
        var rows = await connection.QueryAsync<CustomerProfile>(sql, parameters, cancellation);
        return rows.ConvertAll(row => row with { Refunded = row.Refunded - row.Disputed });
    }

    private static object ToParameters(
        IReadOnlyCollection<string> customerIds, IReadOnlyDictionary<string, string> interests) => new
        {
            Ids = customerIds.ToArray(),
            Interests = customerIds.Select(interests.GetValueOrDefault).ToArray(),
        };
}
