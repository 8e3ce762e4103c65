using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Npgsql;

namespace Ecom.Fraud.Alerts;

/// <summary>
/// The ordered log of all alert and case events. It feeds the exchange, streams, webhooks and audit history.
/// </summary>
/// <remarks>
/// A position works as a cursor only if no lower position is committed later. Writers therefore take a lock before they
/// allocate positions and hold it until they commit. They take it last, to hold it as briefly as possible.
/// </remarks>
internal sealed class EventLogStore(NpgsqlDataSource database, TimeProvider clock) : IRestoreStep
{
    private const string Columns = """
        position, event_id, alert_id, case_id, kind, version, body, message_type, routing_key, made_by, trace_parent, at
        """;

    /// <summary>Acquires the exclusive lock for allocating positions, until the transaction ends.</summary>
    public static Task LockAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            "select pg_advisory_xact_lock(@key)", new { key = LockStore.GetKey("events") }, cancellation);

    /// <summary>Adds events in the current transaction. Call <see cref="LockAsync"/> first.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection, IReadOnlyList<NewEvent> events, CancellationToken cancellation)
    {
        const string Sql = """
            insert into alert_events (
                event_id, alert_id, case_id, kind, version, body, message_type, routing_key, made_by, trace_parent, at)
            select
                event_id, alert_id, case_id, kind, version, body, message_type, routing_key, made_by, trace_parent, at
            from unnest(
                @eventIds, @alertIds, @caseIds, @kinds, @versions, @bodies, @types, @keys, @makers, @traces, @times)
                with ordinality as event (
                    event_id, alert_id, case_id, kind, version, body, message_type, routing_key, made_by, trace_parent,
                    at, number)
            order by number
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                eventIds = events.Select(one => one.EventId).ToArray(),
                alertIds = events.Select(one => one.AlertId).ToArray(),
                caseIds = events.Select(one => one.CaseId).ToArray(),
                kinds = events.Select(one => one.Kind).ToArray(),
                versions = events.Select(one => one.Version).ToArray(),
                bodies = events.Select(one => one.Body).ToArray(),
                types = events.Select(one => one.MessageType).ToArray(),
                keys = events.Select(one => one.RoutingKey).ToArray(),
                makers = events.Select(one => one.MadeBy).ToArray(),
                traces = events.Select(one => one.TraceParent).ToArray(),
                times = events.Select(one => one.At.UtcDateTime).ToArray(),
            },
            cancellation);
    }

    /// <summary>Returns the position of the latest event, or 0 if there is none.</summary>
    public async Task<long> ReadLastAsync(CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<long>(
            "select coalesce(max(position), 0) from alert_events", null, cancellation);
    }

    /// <summary>Returns the events after a position.</summary>
    public Task<IReadOnlyList<LoggedEvent>> ListAsync(long after, int limit, CancellationToken cancellation) =>
        ListAsync("position > @after", new { after, limit }, cancellation);

    /// <summary>Returns the events of a case, oldest first.</summary>
    public Task<IReadOnlyList<LoggedEvent>> ListForCaseAsync(
        Guid caseId, long after, int limit, CancellationToken cancellation) =>
        ListAsync("case_id = @caseId and position > @after", new { caseId, after, limit }, cancellation);

    /// <summary>Returns the events of an alert, oldest first.</summary>
    public Task<IReadOnlyList<LoggedEvent>> ListForAlertAsync(
        Guid alertId, long after, int limit, CancellationToken cancellation) =>
        ListAsync("alert_id = @alertId and position > @after", new { alertId, after, limit }, cancellation);

    /// <summary>Returns the oldest events that have not been published to the exchange.</summary>
    public Task<IReadOnlyList<LoggedEvent>> ListUnpublishedAsync(int limit, CancellationToken cancellation) =>
        ListAsync("routing_key is not null and published_at is null", new { limit }, cancellation);

    public async Task MarkPublishedAsync(IReadOnlyList<long> positions, CancellationToken cancellation)
    {
        const string Sql = "update alert_events set published_at = @now where position = any(@positions)";

        await database.ExecuteAsync(
            Sql, new { positions = positions.ToArray(), now = clock.GetUtcNow().UtcDateTime }, cancellation);
    }

    /// <summary>Has recent alerts published again, because they may have been in RabbitMQ.</summary>
    public Task RecoverAsync(Restore restore, CancellationToken cancellation) => restore.Connection.ExecuteAsync(
        "update alert_events set published_at = null where published_at > @since",
        new { since = restore.BackupAt - Restore.MaxMessageAge },
        cancellation,
        timeoutSeconds: 0);

    private async Task<IReadOnlyList<LoggedEvent>> ListAsync(
        string where, object arguments, CancellationToken cancellation) =>
        await database.QueryAsync<LoggedEvent>(
            $"select {Columns} from alert_events where {where} order by position limit @limit",
            arguments,
            cancellation);
}
