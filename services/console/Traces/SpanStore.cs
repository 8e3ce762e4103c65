using System.Globalization;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Console.Traces;

/// <summary>Writes and prunes telemetry in the <c>console.spans</c> and <c>console.logs</c> tables.</summary>
/// <remarks>The schema retains its functions for daily span partitions, because older replicas call them.</remarks>
internal sealed class SpanStore(NpgsqlDataSource database)
{
    // Separates the references of one span in the batch; the decoder strips control characters from ids.
    private const char Separator = '\u001f';
    private const string DayFormat = "yyyyMMdd";

    /// <summary>Writes a batch of spans, ignoring those that are already stored (from an exporter's retry).</summary>
    /// <returns>The number of new spans.</returns>
    public async Task<int> AddAsync(IReadOnlyCollection<SpanRecord> spans, CancellationToken cancellation)
    {
        const string Insert = """
            insert into spans (trace_id, span_id, parent_id, service, scope, name, kind, started_at, duration_us,
                               status, status_message, attributes, events, links, refs)
            select t, s, p, service, scope, name, kind, started_at, duration_us,
                   status, message, attributes::jsonb, events::jsonb, links::jsonb, string_to_array(refs, @Separator)
            from unnest(@TraceIds, @SpanIds, @ParentIds, @Services, @Scopes, @Names, @Kinds, @Starts, @Durations,
                        @Statuses, @Messages, @Attributes, @Events, @Links, @Refs)
                as batch (t, s, p, service, scope, name, kind, started_at, duration_us,
                          status, message, attributes, events, links, refs)
            on conflict do nothing
            """;

        foreach (var day in spans.Select(span => DateOnly.FromDateTime(span.StartedAt.UtcDateTime)).Distinct().Order())
        {
            var name = day.ToString(DayFormat, CultureInfo.InvariantCulture);
            await Partitions.AddAsync(database, "spans", name, day, day.AddDays(1), cancellation);
        }

        return await database.ExecuteAsync(
            Insert,
            new
            {
                Separator = Separator.ToString(),
                TraceIds = spans.Select(span => span.TraceId).ToArray(),
                SpanIds = spans.Select(span => span.SpanId).ToArray(),
                ParentIds = spans.Select(span => span.ParentId).ToArray(),
                Services = spans.Select(span => span.Service).ToArray(),
                Scopes = spans.Select(span => span.Scope).ToArray(),
                Names = spans.Select(span => span.Name).ToArray(),
                Kinds = spans.Select(span => (short)span.Kind).ToArray(),
                Starts = spans.Select(span => span.StartedAt.UtcDateTime).ToArray(),
                Durations = spans.Select(span => span.DurationUs).ToArray(),
                Statuses = spans.Select(span => (short)span.Status).ToArray(),
                Messages = spans.Select(span => span.StatusMessage).ToArray(),
                Attributes = spans.Select(span => span.Attributes).ToArray(),
                Events = spans.Select(span => span.Events).ToArray(),
                Links = spans.Select(span => span.Links).ToArray(),
                Refs = spans.Select(span => span.Refs.Length == 0 ? null : string.Join(Separator, span.Refs)).ToArray(),
            },
            cancellation);
    }

    /// <summary>Writes log records.</summary>
    public async Task AddAsync(IReadOnlyCollection<LogRecord> logs, CancellationToken cancellation)
    {
        const string Sql = """
            insert into logs (trace_id, span_id, service, severity, logged_at, body, attributes)
            select t, s, service, severity, logged_at, body, attributes::jsonb
            from unnest(@TraceIds, @SpanIds, @Services, @Severities, @Times, @Bodies, @Attributes)
                as batch (t, s, service, severity, logged_at, body, attributes)
            """;

        await database.ExecuteAsync(
            Sql,
            new
            {
                TraceIds = logs.Select(log => log.TraceId).ToArray(),
                SpanIds = logs.Select(log => log.SpanId).ToArray(),
                Services = logs.Select(log => log.Service).ToArray(),
                Severities = logs.Select(log => log.Severity).ToArray(),
                Times = logs.Select(log => log.LoggedAt.UtcDateTime).ToArray(),
                Bodies = logs.Select(log => log.Body).ToArray(),
                Attributes = logs.Select(log => log.Attributes).ToArray(),
            },
            cancellation);
    }

    /// <summary>Deletes the traces that have one of the references, with their log records.</summary>
    public Task EraseAsync(string[] references, CancellationToken cancellation)
    {
        const string Sql = """
            with named as (
                select distinct trace_id from spans where refs && @references
            ), logged as (
                delete from logs where trace_id = any(array(select trace_id from named))
            )
            delete from spans where trace_id = any(array(select trace_id from named))
            """;

        return database.ExecuteAsync(Sql, new { references }, cancellation);
    }

    /// <summary>
    /// Deletes the days before <paramref name="oldestRetained"/>, by the start time of spans and the time of log
    /// records.
    /// </summary>
    /// <returns>The number of daily span partitions dropped.</returns>
    public async Task<int> PruneAsync(DateOnly oldestRetained, CancellationToken cancellation)
    {
        const string DeleteLogs = "delete from logs where logged_at < @OldestKept::timestamp at time zone 'utc'";

        await database.ExecuteAsync(DeleteLogs, new { OldestKept = oldestRetained }, cancellation);
        var dropped = await Partitions.DropAsync(
            database,
            "spans",
            suffix => DateOnly.TryParseExact(
                suffix, DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
                && day < oldestRetained,
            cancellation);
        return dropped.Count;
    }

    /// <summary>Empties the oldest days, and today if necessary, until spans and their indexes fit.</summary>
    /// <returns>The number of days emptied.</returns>
    public async Task<int> TrimAsync(long maxBytes, CancellationToken cancellation)
    {
        const string Sql = """
            select day::text from (
                select day, sum(pg_total_relation_size(day)) over (order by day::text desc) as bytes_since
                from pg_partition_tree('spans') as days (day) where isleaf and pg_relation_size(day) > 0) sizes
            where bytes_since > @maxBytes
            order by 1
            """;

        var emptied = 0;
        foreach (var day in await database.QueryAsync<string>(Sql, new { maxBytes }, cancellation))
        {
            try
            {
                await database.ExecuteAsync(
                    $"do $$ begin lock table {day} nowait; truncate {day}; end $$", null, cancellation);
                emptied++;
            }
            catch (PostgresException inUse) when (inUse.SqlState == PostgresErrorCodes.LockNotAvailable)
            {
                // Waiting would abort a backup, so the next run tries again.
            }
        }

        return emptied;
    }
}
