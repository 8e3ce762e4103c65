using Ecom.Messaging;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Stores objections to profiling in the table <c>profiling_consents</c>.</summary>
internal sealed class ObjectionStore(NpgsqlDataSource database, ErasedIds erased)
    : ProfilingConsentStore(database, erased, "customer_id", KeepNewest)
{
    /// <summary>Ends an insert into the table <c>c</c>.</summary>
    public const string KeepNewest = $"""
        on conflict (customer_id) do update set granted = excluded.granted, at = excluded.at, updated_at = now()
        where {IsNewer}
        """;

    /// <summary>
    /// Returns the visitors whose objection may have changed. A browser inherits from the customer who signed in last.
    /// </summary>
    /// <param name="since">A database time, or null to read all visitors who object.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<(IEnumerable<(string Visitor, bool Objects)> Changes, DateTime Now)> ReadChangesAsync(
        DateTime? since, CancellationToken cancellation)
    {
        const string All = """
            select 'c:' || customer_id, true from profiling_consents where not granted
            union all
            select 'a:' || anonymous_id, true from profiling_consents join identities using (customer_id)
            where not granted
            """;

        // Subqueries keep PostgreSQL from reading a whole table for a few changes.
        const string Changed = """
            select unnest(('c:' || customer_id)
                || array(select 'a:' || anonymous_id from identities where customer_id = c.customer_id)), not granted
            from profiling_consents c where updated_at >= @since
            union all
            select 'a:' || anonymous_id,
                (select granted from profiling_consents where customer_id = i.customer_id) is false
            from identities i where updated_at >= @since
            """;

        await using var connection = await Database.OpenConnectionAsync(cancellation);
        await using var results = await connection.QueryMultipleAsync(
            $"select clock_timestamp(); {(since is null ? All : Changed)}", new { since }, cancellation);
        var now = await results.ReadSingleAsync<DateTime>();
        return (await results.ReadAsync<(string, bool)>(), now);
    }

    protected override string ToStoredId(string customerId) => Visitor.Customer(customerId);
}
