using Ecom.Profiling.Profiles;
using Ecom.Profiling.Segments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Refresh;

/// <summary>Finds the customers whose segment no longer agrees with their predictions or their last visit.</summary>
internal static class SegmentDriftStore
{
    /// <summary>Marks them for a refresh, which moves them and informs audiences and other services.</summary>
    public static async Task MarkAsync(
        NpgsqlConnection connection,
        string[] customerIds,
        IReadOnlyDictionary<string, ScoredCustomer> scored,
        ServedSegments? segments,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Read = """
            select customer_id, orders, spent, refunded, recency_days, age_days, last_seen_at,
                   (select segment from customer_segments g where g.customer_id = p.customer_id) as segment
            from profiles p where customer_id = any(@customerIds) and orders > 0
            """;
        const string Mark = """
            insert into changed_customers (customer_id, live, visit) select unnest(@moved), false, false
            """;

        var profiles = await connection.QueryAsync<CustomerProfile>(Read, new { customerIds }, cancellation);
        var moved = profiles
            .Select(one => one with { Predictions = scored.GetValueOrDefault(one.CustomerId) })
            .Where(one => one.Segment is not null && SegmentChange.Assign(one, segments, now).Segment != one.Segment)
            .Select(one => one.CustomerId)
            .ToArray();
        if (moved.Length > 0)
        {
            await connection.ExecuteAsync(Mark, new { moved }, cancellation);
        }
    }
}
