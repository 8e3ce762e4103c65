using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Console.Traces;

/// <summary>Searches and reads traces in the <c>console.spans</c> and <c>console.logs</c> tables.</summary>
internal sealed class TraceReader(NpgsqlDataSource database, ErasedIds ids)
{
    /// <summary>The maximum number of spans read for one trace. A larger trace is truncated.</summary>
    public const int MaxSpans = 5_000;

    private const int MaxLinked = 200;
    private const int MaxMatching = 20_000;

    // Most traces have no more spans than this.
    private const int TypicalSpans = 10;

    /// <summary>Reads the spans of a trace, ordered by start time.</summary>
    /// <returns>Empty if none of its spans is stored.</returns>
    public async Task<IReadOnlyList<SpanRecord>> SpansAsync(string traceId, CancellationToken cancellation)
    {
        const string Sql = """
            select trace_id, span_id, parent_id, service, scope, name, kind, started_at, duration_us,
                   status, status_message, attributes, events, links
            from spans
            where trace_id = @traceId
            order by started_at, span_id
            limit @Limit
            """;

        return await database.QueryAsync<SpanRecord>(Sql, new { traceId, Limit = MaxSpans }, cancellation);
    }

    /// <summary>
    /// Returns the spans of other traces that this trace links to or that link to it, such as messages with many
    /// events.
    /// </summary>
    public async Task<IReadOnlyList<SpanRecord>> LinkedAsync(string traceId, CancellationToken cancellation)
    {
        const string Sql = """
            with pointed_at as (
                select distinct link ->> 'traceId' as trace_id, link ->> 'spanId' as span_id
                from spans s, jsonb_array_elements(s.links) link
                where s.trace_id = @traceId and s.links is not null
                limit @Limit
            )
            select s.trace_id, s.span_id, s.parent_id, s.service, s.scope, s.name, s.kind, s.started_at, s.duration_us,
                   s.status, s.status_message, s.attributes, s.events, s.links
            from pointed_at p
            cross join lateral (
                select * from spans where trace_id = p.trace_id and span_id = p.span_id limit 1) as s
            where s.trace_id <> @traceId
            union
            select s.trace_id, s.span_id, s.parent_id, s.service, s.scope, s.name, s.kind, s.started_at, s.duration_us,
                   s.status, s.status_message, s.attributes, s.events, s.links
            from spans s
            where s.links @> jsonb_build_array(jsonb_build_object('traceId', @traceId::text)) and s.trace_id <> @traceId
            order by started_at
            limit @Limit
            """;

        return await database.QueryAsync<SpanRecord>(Sql, new { traceId, Limit = MaxLinked }, cancellation);
    }

    /// <summary>Returns the log records of a trace, oldest first.</summary>
    public async Task<IReadOnlyList<LogRecord>> LogsAsync(string traceId, CancellationToken cancellation)
    {
        const string Sql = """
            select trace_id, span_id, service, severity, logged_at, body, attributes
            from logs
            where trace_id = @traceId
            order by logged_at, id
            limit 500
            """;

        return await database.QueryAsync<LogRecord>(Sql, new { traceId }, cancellation);
    }

    /// <summary>Returns the traces that have a matching span, newest first.</summary>
    /// <remarks>
    /// A span with a few links also adds the traces that it links to. A message with many events does not, because most
    /// of them are about other orders and customers. At most the newest 20,000 matching spans are considered.
    /// </remarks>
    public async Task<IReadOnlyList<TraceSummaryResponse>> SearchAsync(
        TraceQuery query, CancellationToken cancellation)
    {
        // Try a small sample first, except for searches by id, whose matches are rare and lead to other
        // traces through links.
        if (query is { Id: null, OrderId: null, CustomerId: null }
            && await MatchingTracesQuery.FindAsync(database, ids, query, TypicalSpans * query.Limit, cancellation)
                is var found
            && found.Count == query.Limit)
        {
            return found;
        }

        return await MatchingTracesQuery.FindAsync(database, ids, query, MaxMatching, cancellation);
    }

    /// <summary>Returns the names of the services with stored spans, in alphabetical order.</summary>
    public async Task<IReadOnlyList<string>> ServicesAsync(CancellationToken cancellation)
    {
        // A loose index scan, which needs one lookup per service instead of one per span.
        const string Sql = """
            with recursive names as (
                (select service from spans order by service limit 1)
                union all
                select (select s.service from spans s where s.service > n.service order by s.service limit 1)
                from names n
                where n.service is not null
            )
            select service from names where service is not null limit 100
            """;

        return await database.QueryAsync<string>(Sql, null, cancellation);
    }
}
