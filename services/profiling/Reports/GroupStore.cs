using Ecom.Profiling.Customers;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Reports;

/// <summary>
/// Groups customers by their attributes and purchases. Customers who withdrew "profiling" consent are excluded.
/// </summary>
internal sealed class GroupStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private const int TimeoutSeconds = 120;

    /// <param name="by">
    /// One or more of <see cref="Grouping.Names"/>. Each one subdivides the groups of the previous one.
    /// </param>
    /// <param name="skip">The number of groups to skip.</param>
    /// <param name="limit">The maximum number of groups.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<CustomerGroup>> ReadAsync(
        IReadOnlyList<string> by, int skip, int limit, CancellationToken cancellation)
    {
        var quintiles = by.Contains("spent") ? await ReadQuintilesAsync(cancellation) : [];
        Grouping[] groupings = [.. by.Select(name => Grouping.Create(name, quintiles))];
        var columns = groupings.Select((_, at) => $"g{at}").ToArray();

        // Bands are sorted in their natural order, and strings by their number of customers.
        var order = groupings.Select((grouping, at) => grouping.Bands is null
            ? $"sum(count(*)) over (partition by {string.Join(", ", columns[..(at + 1)])}) desc, g{at}"
            : $"g{at}");
        var sql = $"""
            with own as (
                select {string.Join(", ", groupings.Select((grouping, at) => $"{grouping.Sql} as g{at}"))},
                       orders, greatest(0, spent - refunded) as kept
                from profiles p left join customer_segments using (customer_id)
                where {CustomerListStore.NotOptedOut}
            )
            select array[{string.Join(", ", columns.Select(column => $"{column}::text"))}] as values,
                   count(*)::int as customers, (count(*) filter (where orders > 0))::int as buyers,
                   sum(orders)::bigint as orders, sum(kept)::bigint as spent
            from own
            group by {string.Join(", ", columns)}
            order by {string.Join(", ", order)}
            offset @skip limit @limit
            """;
        var rows = await database.QueryAsync<(string?[] Values, int Customers, int Buyers, long Orders, long Spent)>(
            sql,
            new { skip, limit, now = clock.GetUtcNow(), zone = shop.TimeZone.Id },
            cancellation,
            timeoutSeconds: TimeoutSeconds);
        return [.. rows.Select(row => new CustomerGroup(
            groupings.Select((grouping, at) => (grouping.Name, Value: grouping.Describe(row.Values[at])))
                .ToDictionary(one => one.Name, one => one.Value),
            row.Customers,
            row.Buyers,
            row.Orders,
            row.Spent))];
    }

    private async Task<IReadOnlyList<long>> ReadQuintilesAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select unnest(percentile_disc(array[0.2, 0.4, 0.6, 0.8]) within group (order by spent - refunded))
            from profiles p where spent > refunded and {CustomerListStore.NotOptedOut}
            """;

        return await database.QueryAsync<long>(Sql, null, cancellation, timeoutSeconds: TimeoutSeconds);
    }
}
