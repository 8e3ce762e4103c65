using Ecom.Contracts.Fraud;
using Ecom.Fraud.Api;
using Ecom.Fraud.Clearances;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Alerts;

/// <summary>Reads alerts and applies the fraud team's changes to them.</summary>
internal sealed class AlertStore(
    NpgsqlDataSource database, Outbox outbox, ClearanceStore clearances, TimeProvider clock)
{
    private const string ById = $"select {AlertRow.Columns} from alerts where alert_id = @alertId";

    // Alerts raised more than an hour apart have their positions in the same order, so a time filter can use a position
    // range.
    private const string Filtered = $"""
        select {AlertRow.Columns}
        from alerts
        where position > @after
            and (@State::text is null or state = @State)
            and (@Severity::smallint is null or severity = @Severity)
            and (@Decision::text is null or decision = @Decision)
            and (@Customer::text is null or customer_id = @Customer or alert_id = any(array(
                select alert_id from decisions join alert_payments using (payment_id)
                where customer_id = @Customer)))
            and (@Device::text is null or device_id = @Device or alert_id = any(array(
                select alert_id from decisions join alert_payments using (payment_id)
                where device_id = @Device and decision <> 'Allow')))
            and (@Payment::text is null
                or alert_id = (select alert_id from alert_payments where payment_id = @Payment))
            and (@Order::text is null or alert_id = any(array(
                select alert_id from decisions join alert_payments using (payment_id)
                where order_id = @Order)))
            and (@Reason::text is null or reason_codes @> array[@Reason])
            and (@Assignee::text is null or assignee = @Assignee)
            and (@Assigned::boolean is null or @Assigned = (assignee is not null))
            and (@Identifier::text is null or alert_id = any(array(
                select alert_id from alert_payments where payment_id = any({IdentifierQuery.Payments}))))
            and (@CaseId::uuid is null or case_id = @CaseId)
            and (@Since::timestamptz is null or raised_at >= @Since and position > coalesce((
                select position from alerts where raised_at < @Since - interval '1 hour'
                order by raised_at desc limit 1), 0))
            and (@Until::timestamptz is null or raised_at < @Until and position <= coalesce((
                select position from alerts where raised_at > @Until + interval '1 hour'
                order by raised_at limit 1), (select max(position) from alerts)))
        """;

    /// <summary>Returns the alerts after a position, in the order in which they were raised.</summary>
    /// <param name="filter">The filter to apply.</param>
    /// <param name="after">The position of the last alert of the previous page, or 0 for the first page.</param>
    /// <param name="limit">The maximum number of alerts.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<Alert>> ListAsync(
        AlertFilter filter, long after, int limit, CancellationToken cancellation)
    {
        // PostgreSQL assumes that a reason is spread evenly and would scan all alerts to find a new or rare one. No
        // index is ordered by "position + 0", which makes it use the index on reasons.
        var isRare = filter.Reason is { } reason && await IsRareAsync(reason, after, cancellation);
        var rows = await database.ReadFilteredAsync<AlertRow>(
            $"{Filtered} order by {(isRare ? "position + 0" : "position")} limit @limit",
            new
            {
                after,
                limit,
                filter.State,
                Severity = (short?)filter.Severity,
                Decision = filter.Decision?.ToString(),
                filter.Customer,
                filter.Device,
                filter.Order,
                filter.Payment,
                filter.Reason,
                filter.Assignee,
                filter.Assigned,
                filter.Identifier,
                filter.CaseId,
                Since = filter.Since?.UtcDateTime,
                Until = filter.Until?.UtcDateTime,
            },
            cancellation);
        return [.. rows.Select(row => row.ToAlert())];
    }

    // Samples the alerts that follow the position.
    private Task<bool> IsRareAsync(string reason, long after, CancellationToken cancellation)
    {
        const string Sql = """
            select count(*) < 5
            from (select reason_codes from alerts where position > @after order by position limit 500) as following
            where @reason = any(reason_codes)
            """;

        return database.ExecuteScalarAsync<bool>(Sql, new { reason, after }, cancellation);
    }

    public async Task<Alert?> FindAsync(Guid alertId, CancellationToken cancellation) =>
        (await database.QuerySingleOrDefaultAsync<AlertRow>(ById, new { alertId }, cancellation))?.ToAlert();

    /// <summary>
    /// Returns an alert's payments after the given id, ordered by id. An empty id returns the first page.
    /// </summary>
    public async Task<IReadOnlyList<AlertPayment>> ListPaymentsAsync(
        Guid alertId, string after, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select payment_id, base_amount, occurred_at,
                (select order_id from decisions d where d.payment_id = p.payment_id)
            from alert_payments p
            where alert_id = @alertId and payment_id > @after
            order by payment_id
            limit @limit
            """;

        return await database.QueryAsync<AlertPayment>(Sql, new { alertId, after, limit }, cancellation);
    }

    /// <summary>
    /// Closes an open alert with an outcome. A conclusive outcome labels each of its payments. Repeating it has no
    /// effect.
    /// </summary>
    public async Task<Change<Alert>> ResolveAsync(
        Guid alertId, Verdict verdict, ExpectedVersion expected, string by, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        var row = await connection.QuerySingleOrDefaultAsync<AlertRow>(
            $"{ById} for update", new { alertId }, cancellation);
        if (row is null)
        {
            return new Change<Alert>(ChangeResult.NotFound);
        }

        if (row.State != AlertState.Open)
        {
            return row.Outcome == verdict.Outcome
                ? new Change<Alert>(ChangeResult.Done, row.ToAlert())
                : new Change<Alert>(ChangeResult.Refused, row.ToAlert(), DescribeClosed(row));
        }

        if (expected.IsStale(row.Version))
        {
            return new Change<Alert>(ChangeResult.Stale, row.ToAlert());
        }

        if (verdict is { Outcome: Outcome.FalsePositive, OverrideDispute: false }
            && await DisputeStore.FindObjectionAsync(connection, alertId, cancellation) is { } objection)
        {
            return new Change<Alert>(ChangeResult.Refused, row.ToAlert(), objection);
        }

        var closed = await CloseAsync(connection, [alertId], verdict, by, clock.GetUtcNow(), cancellation);
        await connection.AuditAsync($"alert:{alertId}", ToAudit(row), ToAudit(closed[0]), cancellation);
        await EventLogStore.LockAsync(connection, cancellation);
        await PublishAsync(connection, closed, AlertChange.Resolved, by, cancellation);
        await connection.CommitAsync(cancellation);
        return new Change<Alert>(ChangeResult.Done, closed[0].ToAlert());
    }

    /// <summary>
    /// Closes the open alerts among those given and updates labels and clearances, in the current transaction.
    /// </summary>
    /// <remarks>
    /// A false positive also overrides confirmed alerts, because it means that nothing in the case was fraud.
    /// </remarks>
    public async Task<IReadOnlyList<AlertRow>> CloseAsync(
        NpgsqlConnection connection,
        Guid[] alertIds,
        Verdict verdict,
        string by,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            update alerts
            set state = @state, outcome = @outcome, note = @note, closed_at = @now, closed_by = @by,
                version = version + 1
            where alert_id = any(@alertIds) and state = any(@from)
            returning {AlertRow.Columns}
            """;

        var (outcome, note, days) = verdict;
        string[] from = outcome == Outcome.FalsePositive ? [AlertState.Open, AlertState.Confirmed] : [AlertState.Open];
        var closed = await connection.QueryAsync<AlertRow>(
            Sql,
            new { alertIds, from, state = Outcome.ToAlertState(outcome), outcome, note, by, now = now.UtcDateTime },
            cancellation);
        if (Outcome.ToLabel(outcome) is { } fraud)
        {
            Guid[] ids = [.. closed.Select(row => row.AlertId)];
            await LabelStore.LabelAlertsAsync(connection, ids, fraud, note, now, cancellation);
            var byAlert = await ReadPaymentsAsync(connection, ids, cancellation);
            string[] payments = [.. byAlert.SelectMany(alert => alert).Select(payment => payment.PaymentId)];
            await (fraud
                ? ClearanceStore.EndForFraudAsync(connection, payments, now, cancellation)
                : clearances.CreateAsync(connection, payments, days, by, cancellation));
        }

        return closed;
    }

    /// <summary>Reopens the alerts that were closed with a case, in the current transaction.</summary>
    public async Task<IReadOnlyList<AlertRow>> ReopenAsync(
        NpgsqlConnection connection, Guid caseId, DateTimeOffset closedAt, CancellationToken cancellation)
    {
        const string Sql = $"""
            update alerts
            set state = 'open', outcome = null, note = null, closed_at = null, closed_by = null, version = version + 1
            where case_id = @caseId and closed_at = @closedAt
            returning {AlertRow.Columns}
            """;

        var reopened = await connection.QueryAsync<AlertRow>(
            Sql, new { caseId, closedAt = closedAt.UtcDateTime }, cancellation);
        await ClearanceStore.EndReopenedAsync(
            connection, [.. reopened.Select(row => row.AlertId)], clock.GetUtcNow(), cancellation);
        return reopened;
    }

    /// <summary>Returns the payments by alert, oldest first, with their current order ids.</summary>
    public static async Task<ILookup<Guid, FraudPayment>> ReadPaymentsAsync(
        NpgsqlConnection connection, Guid[] alertIds, CancellationToken cancellation)
    {
        const string Sql = """
            select alert_id, payment_id, order_id, decision, succeeded from alert_payments p
            cross join lateral (
                select order_id, decision, succeeded from decisions where payment_id = p.payment_id limit 1) d
            where alert_id = any(@alertIds)
            order by occurred_at, payment_id
            """;

        var rows = await connection
            .QueryAsync<(Guid AlertId, string PaymentId, string? OrderId, string Decision, bool? Succeeded)>(
                Sql, new { alertIds }, cancellation);
        return rows.ToLookup(row => row.AlertId, row => new FraudPayment
        {
            PaymentId = row.PaymentId,
            OrderId = row.OrderId,
            Decision = Enum.Parse<FraudDecision>(row.Decision),
            Succeeded = row.Succeeded,
        });
    }

    /// <summary>
    /// Publishes alert changes in the current transaction. Call <see cref="EventLogStore.LockAsync"/> first.
    /// </summary>
    public async Task PublishAsync(
        NpgsqlConnection connection,
        IReadOnlyList<AlertRow> changed,
        string change,
        string by,
        CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var payments = await ReadPaymentsAsync(
            connection, [.. changed.Where(row => row.Outcome is not null).Select(row => row.AlertId)], cancellation);
        var notifications = changed.Select(row => AlertNotification.From(row.ToUpdate(change, now, by) with
        {
            Payments = row.Outcome is null ? null : [.. payments[row.AlertId]],
        })).ToArray();
        await EventLogStore.AddAsync(connection, [.. notifications.Select(one => one.Event)], cancellation);
        await outbox.AddAsync(
            connection, [.. notifications.Select(one => one.Message), HoldSignal.Create()], cancellation);
    }

    private static object ToAudit(AlertRow row) => new { row.State, row.Outcome, row.Assignee, row.AcknowledgedBy };

    private static string DescribeClosed(AlertRow row) => row.MergedInto is { } other
        ? $"The alert was merged into its ring's alert, {other}, at {row.ClosedAt:O}."
        : $"The alert was closed as {row.Outcome} at {row.ClosedAt:O}. To correct that, send POST /v1/labels for its "
            + "payments.";
}
