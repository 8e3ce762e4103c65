using Ecom.Features;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rings;

/// <summary>
/// Splits rings after edges were removed. The largest component keeps the id, and an isolated customer is in no ring.
/// </summary>
/// <remarks>Requires the rings lock. Rings are small, so their components are simply recomputed.</remarks>
internal static class RingSplitWriter
{
    /// <summary>Recomputes the given rings in the current transaction.</summary>
    public static async Task RunAsync(NpgsqlConnection connection, Guid[] rings, CancellationToken cancellation)
    {
        const string Customers = """
            select ring_id, customer_id from ring_customers where ring_id = any(@rings)
            order by customer_id collate "C"
            for update
            """;
        const string Edges = """
            select kind, entity, customer_id from ring_ties where customer_id = any(@customers) and binds
            """;

        var members = (await connection.QueryAsync<(Guid RingId, string Customer)>(
            Customers, new { rings }, cancellation))
            .ToLookup(row => row.RingId, row => row.Customer);
        var customers = members.SelectMany(ring => ring).ToArray();
        var edges = (await connection.QueryAsync<(string Kind, string Entity, string Customer)>(
            Edges, new { customers }, cancellation))
            .ToLookup(row => row.Customer, row => new RingEdge(
                new EntityKey(Enum.Parse<EntityKind>(row.Kind), row.Entity), row.Customer, Binds: true));
        var moves = new List<(string Customer, Guid? RingId)>();
        foreach (var ring in members)
        {
            var parts = RingComponents.Find([.. ring], ring.SelectMany(customer => edges[customer]));
            moves.AddRange(parts.Where(part => part.Count == 1).Select(part => (part[0], (Guid?)null)));
            moves.AddRange(parts.Skip(1).Where(part => part.Count > 1).SelectMany(part =>
                part.Select(customer => (customer, (Guid?)PaymentIds.RingPart(ring.Key, part[0])))));
        }

        await MoveAsync(connection, rings, moves, cancellation);
        Telemetry.RingChanges.Add(
            moves.Count > 0 ? 1 : 0, new KeyValuePair<string, object?>("ecom.fraud.ring.change", "split"));
    }

    private static Task MoveAsync(
        NpgsqlConnection connection,
        Guid[] rings,
        IReadOnlyList<(string Customer, Guid? RingId)> moves,
        CancellationToken cancellation)
    {
        const string Sql = """
            update ring_customers
            set ring_id = moved.ring_id, joined_at = case when moved.ring_id is null then null else joined_at end
            from unnest(@customers, @into) as moved (customer_id, ring_id)
            where ring_customers.customer_id = moved.customer_id;
            insert into rings (ring_id, customers, formed_at, grown_at)
            select ring_id, count(*), min(joined_at), max(joined_at) from ring_customers where ring_id = any(@into)
            group by ring_id
            on conflict (ring_id) do update
            set customers = excluded.customers, grown_at = excluded.grown_at, merged_into = null;
            update rings
            set customers = (select count(*) from ring_customers where ring_customers.ring_id = rings.ring_id)
            where ring_id = any(@rings);
            delete from rings where ring_id = any(@rings) and customers = 0 and merged_into is null;
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                rings,
                customers = moves.Select(move => move.Customer).ToArray(),
                into = moves.Select(move => move.RingId).ToArray(),
            },
            cancellation);
    }
}
