using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Console.Traces;

/// <summary>Finds the traces that have spans matching a query, and summarizes each.</summary>
internal static class MatchingTracesQuery
{
    // Selects the newest matching spans, the traces that they belong to or link to, and each trace's totals and root.
    private const string Sql = """
        with fitting as (
            select trace_id, started_at, links, refs
            from spans
            where (@Order::text is null or refs @> array[@Order::text])
              and (@Customer::text[] is null or refs && @Customer::text[])
              and (@Refs::text[] is null or trace_id = any(@TraceId::text || array(
                  select trace_id from spans where refs && @Refs::text[] order by started_at desc limit @maxSpans)))
              and (not @Failed or status = 2)
              and (@MinDurationUs::bigint is null or duration_us >= @MinDurationUs)
              and (@Service::text is null or service = @Service)
              and (@From::timestamptz is null or started_at >= @From)
              and (@To::timestamptz is null or started_at < @To)
            order by started_at desc
            limit @maxSpans
        ),
        found as (
            select trace_id, started_at, false as by_link from fitting
            union all
            select link ->> 'traceId', f.started_at, true
            from fitting f, jsonb_array_elements(f.links) link
            where (@Order::text is not null or @Customer::text[] is not null or f.refs && @Refs::text[])
              and f.links is not null and jsonb_array_length(f.links) <= 8
        ),
        newest as (
            select trace_id, max(started_at) as newest_at, bool_and(by_link) as by_link
            from found
            group by trace_id
            order by newest_at desc, by_link
            limit @Limit
        )
        select n.trace_id, n.by_link, t.started_at, t.duration_us::float8 / 1000 as duration_ms,
               t.span_count as spans, t.error_count as errors, t.services, r.name, r.service
        from newest n
        cross join lateral (
            select min(s.started_at) as started_at,
                   (extract(epoch from max(s.started_at + s.duration_us * interval '1 microsecond')
                       - min(s.started_at)) * 1000000)::bigint as duration_us,
                   count(*)::int as span_count,
                   (count(*) filter (where s.status = 2))::int as error_count,
                   array_agg(distinct s.service) as services
            from spans s
            where s.trace_id = n.trace_id
        ) t
        cross join lateral (
            select s.name, s.service
            from spans s
            where s.trace_id = n.trace_id
            order by s.parent_id is not null, s.started_at
            limit 1
        ) r
        order by n.newest_at desc, n.by_link, n.trace_id
        """;

    /// <summary>
    /// Returns the traces of the newest matching spans, up to the given number of spans, newest first.
    /// </summary>
    public static async Task<IReadOnlyList<TraceSummaryResponse>> FindAsync(
        NpgsqlDataSource database, ErasedIds ids, TraceQuery query, int maxSpans, CancellationToken cancellation)
    {
        return await database.QueryAsync<TraceSummaryResponse>(
            Sql,
            new
            {
                Order = query.OrderId is { } order ? References.Order(order) : null,
                Customer = query.CustomerId is { } customer ? new[] { GetCustomer(customer) } : null,
                Refs = query.Id is { } id ? References.Any(id).Append(GetCustomer(id)).ToArray() : null,
                TraceId = TraceIds.TryNormalise(query.Id, out var traceId) ? traceId : null,
                query.Failed,
                query.MinDurationUs,
                query.Service,
                From = query.From?.UtcDateTime,
                To = query.To?.UtcDateTime,
                query.Limit,
                maxSpans,
            },
            cancellation);

        string GetCustomer(string value) => References.Customer(ids.GetHash(value));
    }
}
