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
    /// <returns>The remaining case or null, the misplaced alerts that may move to it, and the events to log.</returns>
    public static async Task<(Guid? CaseId, Guid[] Movable, IReadOnlyList<NewEvent> Events)> ConsolidateAsync(
        NpgsqlConnection connection, FlaggedPayment suspicion, LinkedCases linked, CancellationToken cancellation)
    {
        // With a plain "order by case_id", PostgreSQL may scan all cases in that order.
        const string Lock = $"""
            select case_id, position, {IsUntouched} and dedup_base is not null, linked_by
            from cases
            where state in ('open', 'investigating')
                and (dedup_base = @DedupBase and not (@isBroad and is_specific)
                    or customer_id = @CustomerId or device_id = @DeviceId
                    or case_id = any(@linked || array(select case_id from alerts where ring_id = any(@Rings))))
            order by case_id::text
            for update
            """;
        const string Move = """
            update alerts set case_id = @into where case_id = any(@others);
            update cases set linked_by = @linkedBy, is_specific = (is_specific or @IsSpecific) and not @isBroad
            where case_id = @into;
            """;

        var locked = await connection.QueryAsync<(Guid CaseId, long Position, bool IsUntouched, string? LinkedBy)>(
            Lock, ToParameters(suspicion, linked), cancellation);
        Guid[] movable =
        [
            .. linked.Misplaced.Where(alert => locked.Any(one => one.CaseId == alert.CaseId && one.IsUntouched))
                .Select(alert => alert.AlertId),
        ];
        var found = locked.Where(one => !(linked.IsSpecific && AlertKey.IsBroad(one.LinkedBy))).ToArray();
        if (found.Length == 0)
        {
            return (null, movable, []);
        }

        var (into, _, _, known) = found.MinBy(one => (one.IsUntouched, one.Position));
        Guid[] others = [.. found.Where(one => one.IsUntouched && one.CaseId != into).Select(one => one.CaseId)];

        // A case is named after its broadest link, because a narrower one holds for only some of its payments.
        var linkedBy = (others.Length > 0 ? [linked.LinkedBy, known] : new[] { known, linked.LinkedBy })
            .Where(kind => kind is not (null or "customer"))
            .MaxBy(kind => (kind == CaseLinks.Shop.Kind, AlertKey.IsBroad(kind)));
        var isBroad = AlertKey.IsBroad(linkedBy);
        await connection.ExecuteAsync(Move, new { into, others, linkedBy, linked.IsSpecific, isBroad }, cancellation);
        var now = suspicion.Decision.DecidedAt;
        return (into, movable, others.Length == 0 ? [] : await MergeAsync(connection, into, others, now, cancellation));
    }

    /// <summary>Moves open alerts out of their locked cases. A case that has none left is merged.</summary>
    public static async Task<IReadOnlyList<NewEvent>> MoveAsync(
        NpgsqlConnection connection, Guid into, Guid[] alerts, DateTimeOffset now, CancellationToken cancellation)
    {
        // The event log is already locked, so waiting for an alert could deadlock.
        const string Sql = """
            with moved as (
                select alert_id, case_id from alerts where alert_id = any(@alerts) and state = 'open'
                for update skip locked)
            update alerts set case_id = @into from moved where alerts.alert_id = moved.alert_id
            returning moved.case_id
            """;

        if (alerts.Length == 0)
        {
            return [];
        }

        var left = await connection.QueryAsync<Guid>(Sql, new { into, alerts }, cancellation);
        return await MergeAsync(connection, into, [.. left], now, cancellation);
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
        LinkedCases linked,
        CancellationToken cancellation)
    {
        const string Open = """
            insert into cases (
                case_id, dedup_base, customer_id, device_id, opened_at, changed_at, is_specific, linked_by)
            values (@caseId, @DedupBase, @CustomerId, @DeviceId, @now, @now, @IsSpecific, nullif(@ownLink, 'customer'))
            returning case_id, version, state
            """;

        var row = await connection.QuerySingleAsync<Row>(Open, ToParameters(suspicion, linked), cancellation);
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

    private static object ToParameters(FlaggedPayment suspicion, LinkedCases linked) => new
    {
        linked = linked.CaseIds.Union(linked.Misplaced.Select(alert => alert.CaseId)).ToArray(),
        linked.IsSpecific,
        ownLink = linked.IsSpecific ? linked.LinkedBy : null,
        isBroad = AlertKey.IsBroad(suspicion.DedupBase),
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
