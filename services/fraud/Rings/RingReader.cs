using Dapper;
using Ecom.Features;
using Ecom.Fraud.Api;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rings;

/// <summary>Reads rings and their details.</summary>
internal sealed class RingReader(NpgsqlDataSource database)
{
    private const int MaxLinks = 500;
    private const int MaxAlerts = 100;
    private const string Columns = "ring_id, position, customers, formed_at, grown_at";

    /// <summary>Returns the rings after a position, in the order of their latest growth.</summary>
    /// <param name="minCustomers">The minimum number of customers.</param>
    /// <param name="after">The position of the last ring of the previous page, or 0 for the first page.</param>
    /// <param name="limit">The maximum number of rings.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<Ring>> ListAsync(
        int minCustomers, long after, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns} from rings
            where position > @after and customers >= @minCustomers and merged_into is null
            order by position
            limit @limit
            """;

        return await database.ReadFilteredAsync<Ring>(Sql, new { minCustomers, after, limit }, cancellation);
    }

    /// <summary>Returns the id of a customer's ring, or null if the customer is in none.</summary>
    public Task<Guid?> FindIdAsync(string? customerId, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<Guid?>(
            "select ring_id from ring_customers where customer_id = @customerId", new { customerId }, cancellation);

    /// <summary>
    /// Returns a ring, or the ring that it was merged into. Null if it does not exist or has dissolved.
    /// </summary>
    public async Task<RingDetail?> FindAsync(Guid ringId, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns} from rings
            where ring_id = coalesce((select merged_into from rings where ring_id = @ringId), @ringId)
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var ring = await connection.QuerySingleOrDefaultAsync<Ring>(Sql, new { ringId }, cancellation);
        return ring is null ? null : await DescribeAsync(connection, ring, cancellation);
    }

    private static async Task<RingDetail?> DescribeAsync(
        NpgsqlConnection connection, Ring ring, CancellationToken cancellation)
    {
        const string Sql = """
            select customer_id, first_at, last_at, joined_at from ring_customers where ring_id = @RingId
            order by joined_at, customer_id;
            select kind, entity as id, count(*)::integer as customers, min(first_at) as first_at,
                max(last_at) as last_at, bool_or(binds) as binds,
                array_agg(customer_id order by customer_id) as customer_ids
            from ring_ties
            where customer_id in (select customer_id from ring_customers where ring_id = @RingId)
            group by kind, entity
            order by count(*) desc, kind, entity
            limit @MaxLinks;
            select alert_id, case_id, state, severity, occurrences, raised_at, last_at from alerts
            where ring_id = @RingId
            order by position desc
            limit @MaxAlerts;
            """;

        await using var read = await connection.QueryMultipleAsync(
            Sql, new { ring.RingId, MaxLinks, MaxAlerts }, cancellation);
        var customers = (await read.ReadAsync<RingCustomer>()).AsList();
        var ties = await read.ReadAsync<(
            string Kind, string Id, int Customers, DateTime First, DateTime Last, bool Binds, string[] CustomerIds)>();
        var links = ties.ToLookup(tie => Enum.Parse<EntityKind>(tie.Kind), tie => new RingLink
        {
            Id = tie.Id,
            Customers = tie.Customers,
            CustomerIds = tie.CustomerIds,
            FirstAt = tie.First,
            LastAt = tie.Last,
            Binds = tie.Binds,
        });
        var alerts = (await read.ReadAsync<RingAlert>()).AsList();

        // The ring may have dissolved since it was read.
        return customers.Count == 0 ? null : new RingDetail
        {
            Ring = ring,
            LastAt = customers.Max(customer => customer.LastAt),
            Growth =
            [
                .. customers.GroupBy(customer => DateOnly.FromDateTime(customer.JoinedAt.UtcDateTime))
                    .OrderBy(day => day.Key).Select(day => new RingGrowth(day.Key, day.Count())),
            ],
            Customers = customers,
            Devices = [.. links[EntityKind.Device]],
            Cards = [.. links[EntityKind.Card]],
            Addresses = [.. links[EntityKind.Ip]],
            Alerts = alerts,
        };
    }
}
