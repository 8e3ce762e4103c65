using System.Text.Json;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>Finds or opens the case for a new alert, in the transaction that raises the alert.</summary>
internal static class CaseWriter
{
    /// <summary>
    /// Joins the oldest active case that has the same entity and reason, the same customer or device, or an alert of
    /// one of the rings.
    /// </summary>
    /// <returns>The case id and the event to log, or null if there is no case to join.</returns>
    public static async Task<(Guid CaseId, NewEvent Event)?> JoinAsync(
        NpgsqlConnection connection,
        Guid alertId,
        FlaggedPayment suspicion,
        CancellationToken cancellation)
    {
        // With a plain "order by position", PostgreSQL may scan all cases in that order, expecting an early match.
        const string Join = """
            update cases
            set version = version + 1, changed_at = @now
            where case_id = (
                select case_id from cases
                where state in ('open', 'investigating')
                    and (dedup_base = @DedupBase or customer_id = @CustomerId or device_id = @DeviceId
                        or case_id = any(array(select case_id from alerts where ring_id = any(@Rings))))
                order by position + 0
                limit 1
                for update)
            returning case_id, version, state
            """;

        return await connection.QuerySingleOrDefaultAsync<Row>(Join, ToParameters(suspicion), cancellation) is { } row
            ? ToEvent(row, "joined", alertId, suspicion)
            : null;
    }

    /// <summary>
    /// Opens a case for the alert. Call <see cref="EventLogStore.LockAsync"/> first, because case positions are also
    /// cursors.
    /// </summary>
    public static async Task<(Guid CaseId, NewEvent Event)> OpenAsync(
        NpgsqlConnection connection,
        Guid alertId,
        FlaggedPayment suspicion,
        CancellationToken cancellation)
    {
        const string Open = """
            insert into cases (case_id, dedup_base, customer_id, device_id, opened_at, changed_at)
            values (@caseId, @DedupBase, @CustomerId, @DeviceId, @now, @now)
            returning case_id, version, state
            """;

        var row = await connection.QuerySingleAsync<Row>(Open, ToParameters(suspicion), cancellation);
        return ToEvent(row, CaseAction.Open, alertId, suspicion);
    }

    /// <summary>Converts a case event to an event log entry.</summary>
    public static NewEvent ToEvent(CaseEvent caseEvent) => new()
    {
        EventId = PaymentIds.CaseUpdate(caseEvent.CaseId, caseEvent.Version),
        CaseId = caseEvent.CaseId,
        Kind = caseEvent.Change switch
        {
            CaseAction.Open => EventKinds.CaseOpened,
            CaseAction.Close => EventKinds.CaseClosed,
            CaseAction.Reopen => EventKinds.CaseReopened,
            _ => EventKinds.CaseUpdated,
        },
        Version = caseEvent.Version,
        Body = JsonSerializer.Serialize(caseEvent, JsonSerializerOptions.Web),
        MadeBy = caseEvent.By,
        At = caseEvent.At,
    };

    /// <summary>
    /// Merges the emptied cases. A locked case is left open although it is empty, so that it does not disappear while
    /// an analyst works on it.
    /// </summary>
    public static async Task<IReadOnlyList<NewEvent>> MergeAsync(
        NpgsqlConnection connection, Guid? into, Guid[] left, DateTimeOffset now, CancellationToken cancellation)
    {
        const string EndSources = """
            update cases
            set state = 'merged', merged_into = @into, version = version + 1, changed_at = @now, locked_by = null,
                locked_until = null, snoozed_until = null
            where case_id = any(@left) and case_id <> @into and state in ('open', 'investigating')
                and coalesce(locked_until < @now, true)
                and not exists (select from alerts where alerts.case_id = cases.case_id)
            returning case_id, version, state
            """;
        const string UpdateTarget = """
            update case_notes set case_id = @into where case_id = any(@ended);
            update cases set version = version + 1, changed_at = @now where case_id = @into
            returning case_id, version, state;
            """;

        var ended = await connection.QueryAsync<Row>(
            EndSources, new { into, left, now = now.UtcDateTime }, cancellation);
        if (ended.Count == 0)
        {
            return [];
        }

        var target = await connection.QuerySingleAsync<Row>(
            UpdateTarget, new { into, ended = ended.Select(row => row.CaseId).ToArray(), now = now.UtcDateTime }, cancellation);
        return [.. ended.Append(target).Select(row => ToEvent(new CaseEvent
        {
            CaseId = row.CaseId,
            Version = row.Version,
            Change = CaseAction.Merge,
            State = row.State,
            OtherCaseId = row == target ? ended[0].CaseId : target.CaseId,
            At = now,
        }))];
    }

    private static object ToParameters(FlaggedPayment suspicion) => new
    {
        caseId = PaymentIds.Case(suspicion.Payment.PaymentId),
        suspicion.DedupBase,
        suspicion.Payment.CustomerId,
        suspicion.Payment.Source.DeviceId,
        suspicion.Rings,
        now = suspicion.Decision.DecidedAt.UtcDateTime,
    };

    private static (Guid CaseId, NewEvent Event) ToEvent(Row row, string change, Guid alertId, FlaggedPayment suspicion) =>
        (row.CaseId, ToEvent(new CaseEvent
        {
            CaseId = row.CaseId,
            Version = row.Version,
            Change = change,
            State = row.State,
            AlertId = alertId,
            At = suspicion.Decision.DecidedAt,
        }));

    internal sealed record Row
    {
        public required Guid CaseId { get; init; }

        public required int Version { get; init; }

        public required string State { get; init; }
    }
}
