using Ecom.Profiling.Reports;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Customers by who they are and what they bought. Whoever withdrew "profiling" is not counted.</summary>
internal sealed class GroupStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private const int TimeoutSeconds = 120;

    private const string Counted = """
        not exists (
            select from consents n
            where n.customer_id = profiles.customer_id and n.purpose = 'profiling' and not n.granted)
        """;

    /// <param name="by">One or more of <see cref="Grouping.Names"/>; each group is divided by the next of them.</param>
    /// <param name="skip">Groups to leave out.</param>
    /// <param name="limit">Most groups.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<CustomerGroup>> ReadAsync(
        IReadOnlyList<string> by, int skip, int limit, CancellationToken cancellation)
    {
        var fifths = by.Contains("spent") ? await ReadFifthsAsync(cancellation) : [];
        Grouping[] groupings = [.. by.Select(name => Grouping.Of(name, fifths))];
        var columns = groupings.Select((_, at) => $"g{at}").ToArray();

        // Bands in their order, texts by how many customers have them.
        var order = groupings.Select((grouping, at) => grouping.Bands is null
            ? $"sum(count(*)) over (partition by {string.Join(", ", columns[..(at + 1)])}) desc, g{at}"
            : $"g{at}");
        var sql = $"""
            with own as (
                select {string.Join(", ", groupings.Select((grouping, at) => $"{grouping.Sql} as g{at}"))},
                       orders, greatest(0, spent - refunded) as kept
                from profiles left join customer_segments using (customer_id)
                where {Counted}
            )
            select array[{string.Join(", ", columns.Select(column => $"{column}::text"))}] as values,
                   count(*)::int as customers, (count(*) filter (where orders > 0))::int as buyers,
                   sum(orders)::bigint as orders, sum(kept)::bigint as spent
            from own
            group by {string.Join(", ", columns)}
            order by {string.Join(", ", order)}
            offset @skip limit @limit
            """;
        var rows = await database.QueryAsync<GroupRow>(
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

    private async Task<IReadOnlyList<long>> ReadFifthsAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select unnest(percentile_disc(array[0.2, 0.4, 0.6, 0.8]) within group (order by spent - refunded))
            from profiles
            where spent > refunded and {Counted}
            """;

        return await database.QueryAsync<long>(Sql, null, cancellation, timeoutSeconds: TimeoutSeconds);
    }

    private sealed record GroupRow
    {
        public required string?[] Values { get; init; }

        public required int Customers { get; init; }

        public required int Buyers { get; init; }

        public required long Orders { get; init; }

        public required long Spent { get; init; }
    }
}

/// <summary>Customers who have something in common.</summary>
/// <param name="Group">What it is, by name; null if it is unknown of them.</param>
/// <param name="Customers">How many they are.</param>
/// <param name="Buyers">Those who ordered.</param>
/// <param name="Orders">Their orders.</param>
/// <param name="Spent">What they spent and did not send back, minor units of the base currency.</param>
internal sealed record CustomerGroup(
    IReadOnlyDictionary<string, string?> Group, int Customers, int Buyers, long Orders, long Spent);
