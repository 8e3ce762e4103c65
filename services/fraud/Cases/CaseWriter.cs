using System.Text.Json;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>Finds or opens the case for a new alert, in the transaction that raises the alert.</summary>
internal static class CaseWriter
{
    /// <summary>A SQL condition for an open case that nobody has taken, locked or snoozed.</summary>
    public const string IsUntouched =
        "state = 'open' and assignee is null and coalesce(greatest(locked_until, snoozed_until) <= @now, true)";

    /// <summary>
    /// Locks the active cases that a payment belongs to, and merges them. Besides the linked cases, these are the ones
    /// with the same entity and reason, the same customer or device, or an alert of one of the rings.
    /// </summary>
    /// <remarks>A case that someone has started on takes in the others, and is never merged away.</remarks>
    /// <returns>The remaining case, or null if there is none, and the events to log.</returns>
    public static async Task<(Guid? CaseId, IReadOnlyList<NewEvent> Events)> ConsolidateAsync(
        NpgsqlConnection connection, FlaggedPayment suspicion, LinkedCases linked, CancellationToken cancellation)
    {
        // With a plain "order by case_id", PostgreSQL may scan all cases in that order.
        const string Lock = $"""
            select case_id, position, {IsUntouched} and dedup_base is not null
            from cases
            where state in ('open', 'investigating')
                and (dedup_base = @DedupBase or customer_id = @CustomerId or device_id = @DeviceId
                    or case_id = any(@linked || array(select case_id from alerts where ring_id = any(@Rings))))
            order by case_id::text
            for update
            """;
        const string Move = """
            update alerts set case_id = @into where case_id = any(@others);
            update cases set linked_by = @LinkedBy
            where case_id = @into and @LinkedBy::text <> 'customer'
                and (linked_by is null or linked_by <> 'shop' and (@LinkedBy = 'shop' or cardinality(@others) > 0));
            """;

        var found = await connection.QueryAsync<(Guid CaseId, long Position, bool IsUntouched)>(
            Lock, ToParameters(suspicion, linked.CaseIds), cancellation);
        if (found.Count == 0)
        {
            return (null, []);
        }

        var into = found.MinBy(one => (one.IsUntouched, one.Position)).CaseId;
        Guid[] others = [.. found.Where(one => one.IsUntouched && one.CaseId != into).Select(one => one.CaseId)];
        await connection.ExecuteAsync(Move, new { into, others, linked.LinkedBy }, cancellation);
        var now = suspicion.Decision.DecidedAt;
        return (into, others.Length == 0 ? [] : await MergeAsync(connection, into, others, now, cancellation));
    }

    /// <summary>Records that a new alert joins a locked case.</summary>
    public static async Task<(Guid CaseId, NewEvent Event)> JoinAsync(
        NpgsqlConnection connection,
        Guid caseId,
        Guid alertId,
        FlaggedPayment suspicion,
        CancellationToken cancellation)
    {
        const string Join = """
            update cases set version = version + 1, changed_at = @now where case_id = @caseId
            returning case_id, version, state
            """;

        var row = await connection.QuerySingleAsync<Row>(
            Join, new { caseId, now = suspicion.Decision.DecidedAt.UtcDateTime }, cancellation);
        return ToEvent(row, "joined", alertId, suspicion);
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
            UpdateTarget,
            new { into, ended = ended.Select(row => row.CaseId).ToArray(), now = now.UtcDateTime },
            cancellation);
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

    private static object ToParameters(FlaggedPayment suspicion, params Guid[] linked) => new
    {
        linked,
        caseId = PaymentIds.Case(suspicion.Payment.PaymentId),
        suspicion.DedupBase,
        suspicion.Payment.CustomerId,
        suspicion.Payment.Source.DeviceId,
        suspicion.Rings,
        now = suspicion.Decision.DecidedAt.UtcDateTime,
    };

    private static (Guid CaseId, NewEvent Event) ToEvent(
        Row row, string change, Guid alertId, FlaggedPayment suspicion) =>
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
