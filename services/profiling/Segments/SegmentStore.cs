using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Segments;

/// <summary>Reads the sizes and the customers of the segments.</summary>
internal sealed class SegmentStore(NpgsqlDataSource database)
{
    // Customers with orders who have no segment from this version. Objectors and known fraud never have one.
    private const string OutdatedSql = """
        select customer_id from profiles
        where orders > 0 and not exists (
            select from customer_segments s
            where s.customer_id = profiles.customer_id and s.segment_version = @version)
          and not exists (
            select from consents n
            where n.customer_id = profiles.customer_id and n.purpose = 'profiling' and not n.granted)
          and not exists (select from known_fraud f where f.customer_id = profiles.customer_id)
        """;

    /// <summary>Returns the number of customers in each segment.</summary>
    public async Task<IReadOnlyDictionary<string, long>> CountAsync(CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<(string Segment, long Customers)>(
            "select segment, count(*) from customer_segments group by segment", null, cancellation);
        return rows.ToDictionary(row => row.Segment, row => row.Customers);
    }

    /// <summary>
    /// Returns the geometric means of each segment's recency, orders and spend, from about 1,000 of its customers.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, double[]>> ReadCentresAsync(
        IReadOnlyDictionary<string, long> sizes, CancellationToken cancellation)
    {
        const string Sql = """
            select segment, exp(avg(ln(1 + greatest(0, recency_days)))) - 1, exp(avg(ln(1 + orders))) - 1,
                   exp(avg(ln(1 + greatest(0, spent - refunded)))) - 1
            from unnest(@Names, @Sizes) as sizes (segment, size) join customer_segments g using (segment)
            cross join lateral (
                select recency_days, orders, spent, refunded from profiles where customer_id = g.customer_id offset 0) p
            where hashtext(g.customer_id) % (size / 1000 + 1) = 0
            group by segment
            """;

        var rows = await database.QueryAsync<(string Segment, double Days, double Orders, double Spent)>(
            Sql, new { Names = sizes.Keys.ToArray(), Sizes = sizes.Values.ToArray() }, cancellation);
        return rows.ToDictionary(row => row.Segment, row => new[] { row.Days, row.Orders, row.Spent });
    }

    /// <summary>Marks the customers with orders whose segment is not from the given version.</summary>
    public async Task MarkOutdatedAsync(int version, CancellationToken cancellation)
    {
        const string Sql = $"""
            insert into changed_customers (customer_id, live, visit, regrouped)
            select customer_id, false, false, true from ({OutdatedSql}) others
            """;

        await database.ExecuteAsync(Sql, new { version }, cancellation);
    }

    /// <summary>
    /// Counts the customers whose profile is waiting for an update or whose segment is from another version.
    /// </summary>
    public async Task<long> CountWaitingAsync(int version, CancellationToken cancellation)
    {
        const string Sql = $"""
            select count(*) from (
                select customer_id from changed_customers where not visit union {OutdatedSql}) waiting
            """;

        return await database.ExecuteScalarAsync<long>(Sql, new { version }, cancellation);
    }

    /// <summary>Returns whether a segment has any customers.</summary>
    public async Task<bool> HasCustomersAsync(string segment, CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<bool>(
            "select exists (select from customer_segments where segment = @segment)", new { segment }, cancellation);
    }

    /// <summary>Returns a segment's customer ids after a cursor, in order.</summary>
    public async Task<IReadOnlyList<string>> ReadCustomersAsync(
        string segment, string after, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id from customer_segments
            where segment = @segment and customer_id > @after
            order by customer_id
            limit @count
            """;

        return await database.QueryAsync<string>(Sql, new { segment, after, count }, cancellation);
    }
}
