using System.Runtime.InteropServices;
using Ecom.Algorithms.Customers;
using Ecom.Profiling.Events;
using Npgsql;

namespace Ecom.Profiling.Predictions;

/// <summary>Reads the orders and visits from which customers are scored.</summary>
internal static class CustomerActivityReader
{
    // Orders meet their refunds by grouping. A join takes quadratic time while an import's statistics are missing.
    // Each customer's rows are adjacent.
    private const string Orders = """
        select customer_id, (date_part('epoch', placed_at) * 1000)::bigint, greatest(0, spent - back)::float8, lines,
               total_back::float8, spent::float8
        from (
            select customer_id, order_id, max(placed_at) as placed_at, max(spent) as spent, max(lines) as lines,
                   sum(back) as back, sum(sum(back)) over (partition by customer_id) as total_back
            from (
                select customer_id, order_id, placed_at, spent, cardinality(products) as lines, 0 as back
                from customer_orders where customer_id = any($1)
                union all
                select customer_id, order_id, null, null, null, coalesce(amount, 0)
                from customer_refunds where customer_id = any($1)
            ) entries
            group by customer_id, order_id
        ) own
        where placed_at is not null and not exists (
            select from consents n
            where n.customer_id = own.customer_id and n.purpose = 'profiling' and not n.granted)
            and not exists (select from known_fraud f where f.customer_id = own.customer_id)
        order by customer_id, placed_at, order_id
        """;

    /// <summary>
    /// Returns each customer's non-cancelled orders (oldest first, net of refunds) and their visits since the given
    /// time. Customers without orders, known fraud and those who withdrew "profiling" consent are omitted.
    /// </summary>
    public static async Task<IReadOnlyDictionary<string, CustomerActivity>> ReadAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<string> customerIds,
        DateTimeOffset since,
        CancellationToken cancellation)
    {
        var visits = await ReadVisitsAsync(connection, customerIds, since, cancellation);
        var found = new Dictionary<string, CustomerActivity>(customerIds.Count);
        var (customer, orders, kept) = ("", new List<CustomerOrder>(), 0.0);
        await using var command = new NpgsqlCommand(Orders, connection);
        command.Parameters.Add(new NpgsqlParameter<string[]> { TypedValue = [.. customerIds] });
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            var own = row.GetString(0);
            if (own != customer)
            {
                End();
                (customer, kept) = (own, -row.GetDouble(4));
            }

            kept += row.GetDouble(5);
            var lines = row.GetInt32(3);
            orders.Add(new CustomerOrder(row.GetInt64(1), row.GetDouble(2), lines, lines));
        }

        End();
        return found;

        void End()
        {
            if (orders.Count > 0)
            {
                // A refund that names none of the orders, or exceeds its order, reduces all of them.
                var share = Math.Clamp(kept / Math.Max(1, orders.Sum(order => order.Value)), 0, 1);
                var net = orders.Select(order => order with { Value = order.Value * share });
                found.Add(customer, new CustomerActivity([.. net], visits.GetValueOrDefault(customer, [])));
                orders.Clear();
            }
        }
    }

    /// <summary>Returns the visits since a time. Those of a browser are known from the first sign-in there.</summary>
    public static async Task<Dictionary<string, CustomerVisit[]>> ReadVisitsAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<string> customerIds,
        DateTimeOffset since,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            select customer_id, (date_part('epoch', hour) * 1000)::bigint, views, carts, searches,
                   (date_part('epoch', greatest(hour, linked_at)) * 1000)::bigint
            from (
                select *, (
                    select min(at) from sign_ins s
                    where s.anonymous_id = (link).anonymous_id and s.customer_id = o.customer_id collate "C"
                ) as linked_at
                from ({ActivityQuery.Owners}) o offset 0
            ) owners
            cross join lateral (
                select hour, sum(views)::int as views, sum(carts)::int as carts, sum(searches)::int as searches
                from ({ActivityQuery.Hours}) hours group by hour) as active
            """;

        var visits = new Dictionary<string, List<CustomerVisit>>();
        await using var command = new NpgsqlCommand(Sql, connection);
        command.Parameters.Add(new NpgsqlParameter<string[]>("Ids", [.. customerIds]));
        command.Parameters.Add(new NpgsqlParameter<DateTime>("since", since.UtcDateTime));
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            ref var own = ref CollectionsMarshal.GetValueRefOrAddDefault(visits, row.GetString(0), out _);
            var (hour, known) = (row.GetInt64(1), row.GetInt64(5));
            (own ??= []).Add(new CustomerVisit(hour, known, row.GetInt32(2), row.GetInt32(3), row.GetInt32(4)));
        }

        return visits.ToDictionary(own => own.Key, own => own.Value.ToArray());
    }
}
