using Ecom.Ingestion.RawLog;
using Npgsql;

namespace Ecom.Ingestion.Operations;

/// <summary>Reads the newest accepted events for monitoring.</summary>
internal sealed class RecentEventReader(NpgsqlDataSource database)
{
    private const string Columns = """
        event_id, kind, subject, client, customer_id, anonymous_id, occurred_at, received_at, backfill,
        body::json #>> '{traceParent}' as trace_parent
        """;

    private const string NewestFirst = "order by events.transaction_id desc, events.position desc";

    // This query has its own index.
    internal const string ByName = $"""
        select {Columns} from events
        where kind = 'CustomEvent' and subject = @name
        {NewestFirst}
        limit @limit
        """;

    private const int Searched = 10_000;

    /// <summary>Reads the newest events, newest first.</summary>
    public Task<List<RecentEvent>> ReadAsync(int limit, CancellationToken cancellation) =>
        database.QueryLogAsync<RecentEvent>(
            $"select {Columns} from events {NewestFirst} limit @limit", new { limit }, cancellation);

    /// <summary>Reads the custom events with the given name, newest first.</summary>
    public Task<List<RecentEvent>> ReadNamedAsync(string name, int limit, CancellationToken cancellation) =>
        database.QueryLogAsync<RecentEvent>(ByName, new { name, limit }, cancellation);

    /// <summary>Reads the events of a kind among the newest 10,000, newest first.</summary>
    public Task<List<RecentEvent>> ReadKindAsync(string kind, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns}
            from (select * from events {NewestFirst} limit @Searched) as events
            where kind = @kind
            {NewestFirst}
            limit @limit
            """;

        return database.QueryLogAsync<RecentEvent>(Sql, new { kind, limit, Searched }, cancellation);
    }
}
