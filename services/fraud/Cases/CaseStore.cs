using Ecom.Contracts.Fraud;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Api;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Messaging;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>Reads cases and stores the transitions that <see cref="CaseStateMachine"/> allows.</summary>
/// <remarks>To prevent deadlocks, locks are taken in the order case, alert, event log.</remarks>
internal sealed class CaseStore(
    NpgsqlDataSource database, AlertStore alerts, Outbox outbox, IOptions<FraudOptions> options, TimeProvider clock)
{
    private const string AlertIds = "select alert_id from alerts where case_id = @CaseId order by position";

    // Moves the alerts and notes of other cases to one case, and marks the others as merged.
    private const string MoveInto = """
        update alerts set case_id = @into where case_id = any(@others);
        update case_notes set case_id = @into where case_id = any(@others);
        update cases
        set state = 'merged', merged_into = @into, version = version + 1, changed_at = @now, locked_by = null,
            locked_until = null, snoozed_until = null
        where case_id = any(@others);
        update cases set version = version + 1, changed_at = @now where case_id = @into;
        """;

    private readonly CaseOptions _options = options.Value.Cases;

    /// <summary>Returns the cases after a position, in the order in which they were opened.</summary>
    public async Task<IReadOnlyList<Case>> ListAsync(
        CaseFilter filter, long after, int limit, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var rows = await database.ReadFilteredAsync<CaseRow>(
            $"""
            select {CaseRow.Columns} {CaseQuery.Matching(filter)} and c.position > @after
            order by c.position
            limit @limit
            """,
            CaseQuery.Arguments(filter, _options, now, new { after, limit }),
            cancellation);
        return [.. rows.Select(row => row.ToCase(_options, now))];
    }

    public async Task<Case?> FindAsync(Guid caseId, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return (await ReadAsync(connection, caseId, cancellation))?.ToCase(_options, clock.GetUtcNow());
    }

    /// <summary>Returns the notes of a case, oldest first.</summary>
    public async Task<IReadOnlyList<CaseNote>> ListNotesAsync(
        Guid caseId, long after, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select position, author, body, at from case_notes
            where case_id = @caseId and position > @after
            order by position
            limit @limit
            """;

        return await database.QueryAsync<CaseNote>(Sql, new { caseId, after, limit }, cancellation);
    }

    /// <summary>Opens a case manually. Later alerts of its customer or device join it.</summary>
    /// <returns>The case and whether it was created. Repeating an id returns the existing case.</returns>
    public async Task<(Case Case, bool IsNew)> OpenAsync(
        OpenCaseRequest opening, string by, CancellationToken cancellation)
    {
        const string Sql = """
            insert into cases (case_id, customer_id, device_id, assignee, opened_at, changed_at)
            values (@caseId, @CustomerId, @DeviceId, @Assignee, @now, @now)
            on conflict (case_id) do nothing
            """;

        var caseId = opening.CaseId ?? Guid.NewGuid();
        var now = Now();
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        await EventLogStore.LockAsync(connection, cancellation);
        var isNew = await connection.ExecuteAsync(
            Sql,
            new { caseId, opening.CustomerId, opening.DeviceId, opening.Assignee, now = now.UtcDateTime },
            cancellation) == 1;
        var row = (await ReadAsync(connection, caseId, cancellation))!;
        if (isNew)
        {
            await connection.AuditAsync($"case:{row.CaseId}", null, row.ToAudit(), cancellation);
            await AddNoteAsync(connection, caseId, by, opening.Note!, now, cancellation);
            var caseEvent = CaseEvent.From(
                row, new CaseCommand { Action = CaseAction.Open, Text = opening.Note }, by, now);
            await EventLogStore.AddAsync(connection, [CaseWriter.ToEvent(caseEvent)], cancellation);
        }

        await connection.CommitAsync(cancellation);
        return (row.ToCase(_options, now), isNew);
    }

    /// <summary>Applies a command to a case. Closing or reopening a case also updates its alerts.</summary>
    public async Task<Change<Case>> ApplyAsync(
        Guid caseId, CaseCommand command, ExpectedVersion expected, string by, CancellationToken cancellation)
    {
        var now = Now();
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        if (await LockAsync(connection, caseId, cancellation) is not { } row)
        {
            return new Change<Case>(ChangeResult.NotFound);
        }

        var step = CaseStateMachine.Apply(row, command, by, now);
        if (step.Result != ChangeResult.Done || ReferenceEquals(step.Next, row))
        {
            return new Change<Case>(step.Result, row.ToCase(_options, now), step.Why);
        }

        if (expected.IsStale(row.Version))
        {
            return new Change<Case>(ChangeResult.Stale, row.ToCase(_options, now));
        }

        if (command is { Outcome: Outcome.FalsePositive, OverrideDispute: false }
            && await DisputeStore.FindObjectionAsync(connection, caseId, cancellation) is { } objection)
        {
            return new Change<Case>(ChangeResult.Refused, row.ToCase(_options, now), objection);
        }

        await SaveAsync(connection, row, step.Next, command, by, cancellation);
        await connection.CommitAsync(cancellation);
        return new Change<Case>(ChangeResult.Done, step.Next.ToCase(_options, now));
    }

    /// <summary>Gives the caller the most urgent case that nobody works on. Returns null if there is none.</summary>
    public async Task<Case?> TakeNextAsync(string by, string sort, CancellationToken cancellation)
    {
        var now = Now();
        var filter = new CaseFilter { IsActive = true, Snoozed = false };
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);

        // A concurrent caller either still holds the row lock, or has committed an assignee, which is checked again.
        var caseId = await connection.ExecuteScalarAsync<Guid?>(
            $"""
            select c.case_id {CaseQuery.Matching(filter)}
                and c.assignee is null and coalesce(c.locked_until <= @now, true)
            order by {CaseQuery.OrderBy(sort)}
            limit 1
            for update of c skip locked
            """,
            CaseQuery.Arguments(filter, _options, now),
            cancellation);
        if (caseId is null)
        {
            return null;
        }

        var row = (await ReadAsync(connection, caseId.Value, cancellation))!;
        var command = new CaseCommand { Action = CaseAction.Take, Until = now.AddMinutes(CaseRequest.DefaultMinutes) };
        var taken = CaseStateMachine.Apply(row, command, by, now).Next;
        await SaveAsync(connection, row, taken, command, by, cancellation);
        await connection.CommitAsync(cancellation);
        return taken.ToCase(_options, now);
    }

    /// <summary>Moves the alerts and notes of other active cases to one case, and marks the others as merged.</summary>
    public async Task<Change<Case>> MergeAsync(
        Guid into,
        IReadOnlyCollection<Guid> others,
        ExpectedVersion expected,
        string by,
        CancellationToken cancellation)
    {
        var now = Now();
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await LockStore.ShareErasureAsync(connection, cancellation);
        var rows = new List<CaseRow>();
        foreach (var id in others.Append(into).Order())
        {
            if (await LockAsync(connection, id, cancellation) is not { } row)
            {
                return new Change<Case>(ChangeResult.NotFound);
            }

            rows.Add(row);
        }

        var target = rows.Single(row => row.CaseId == into);
        if (ValidateMerge(rows, target, by, now) is { } rejection)
        {
            return rejection;
        }

        if (expected.IsStale(target.Version))
        {
            return new Change<Case>(ChangeResult.Stale, target.ToCase(_options, now));
        }

        await connection.ExecuteAsync(
            MoveInto, new { into, others = others.ToArray(), now = now.UtcDateTime }, cancellation);
        foreach (var row in rows)
        {
            var after = await ReadAsync(connection, row.CaseId, cancellation);
            await connection.AuditAsync($"case:{row.CaseId}", row.ToAudit(), after!.ToAudit(), cancellation);
        }

        await EventLogStore.LockAsync(connection, cancellation);
        await EventLogStore.AddAsync(
            connection,
            [.. rows.Select(row => CaseWriter.ToEvent(CaseEvent.FromMerge(row, into, others.First(), by, now)))],
            cancellation);
        var merged = await ReadAsync(connection, into, cancellation);
        await connection.CommitAsync(cancellation);
        return new Change<Case>(ChangeResult.Done, merged!.ToCase(_options, now));
    }

    private async Task SaveAsync(
        NpgsqlConnection connection,
        CaseRow row,
        CaseRow next,
        CaseCommand command,
        string by,
        CancellationToken cancellation)
    {
        var now = next.ChangedAt;
        var reason = command.Action == CaseAction.Reopen ? command.Text
            : command is { Outcome: Outcome.FalsePositive, OverrideDispute: true } ? "Overrides a dispute." : null;
        await connection.AuditAsync($"case:{row.CaseId}", row.ToAudit(), next.ToAudit(), cancellation, reason);
        await WriteAsync(connection, next, cancellation);
        var changedAlerts = await UpdateAlertsAsync(connection, row, command, by, now, cancellation);
        if (command.Action == CaseAction.Note)
        {
            await AddNoteAsync(connection, row.CaseId, by, command.Text!, now, cancellation);
        }

        var payments = command.Action == CaseAction.Close
            ? await ReadDecidedAsync(connection, next, cancellation)
            : null;
        await EventLogStore.LockAsync(connection, cancellation);
        var caseEvent = CaseEvent.From(next, command, by, now) with { Payments = payments };
        await EventLogStore.AddAsync(connection, [CaseWriter.ToEvent(caseEvent)], cancellation);
        await alerts.PublishAsync(
            connection,
            changedAlerts,
            command.Action == CaseAction.Close ? AlertChange.Resolved : AlertChange.Reopened,
            by,
            cancellation);
        if (command.Action == CaseAction.Close)
        {
            await PublishClosedAsync(connection, next, payments, cancellation);
        }
    }

    private Change<Case>? ValidateMerge(List<CaseRow> rows, CaseRow target, string by, DateTimeOffset now)
    {
        if (rows.FirstOrDefault(row => row.LockedUntil > now && row.LockedBy != by) is { } locked)
        {
            return new Change<Case>(
                ChangeResult.Locked, target.ToCase(_options, now), $"{locked.LockedBy} has {locked.CaseId} locked.");
        }

        if (rows.FirstOrDefault(row => !row.IsActive) is { } ended)
        {
            return new Change<Case>(
                ChangeResult.Refused, target.ToCase(_options, now), $"{ended.CaseId} is {ended.State}, not open.");
        }

        return null;
    }

    private async Task<IReadOnlyList<AlertRow>> UpdateAlertsAsync(
        NpgsqlConnection connection,
        CaseRow before,
        CaseCommand command,
        string by,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        switch (command.Action)
        {
            case CaseAction.Close:
                var all = await connection.QueryAsync<Guid>(AlertIds, new { before.CaseId }, cancellation);
                var verdict = new Verdict(command.Outcome!, command.Text, command.ClearForDays);
                return await alerts.CloseAsync(connection, [.. all], verdict, by, now, cancellation);
            case CaseAction.Reopen:
                return await alerts.ReopenAsync(connection, before.CaseId, before.ClosedAt!.Value, cancellation);
            default:
                return [];
        }
    }

    // The database stores microseconds. Reopening finds alerts by their closing time, which must match exactly.
    private DateTimeOffset Now() => StoredTime.Truncate(clock.GetUtcNow());

    // An alert that was resolved differently keeps its outcome. The payments of a case that is too large for one
    // message are only in the messages of its alerts.
    public static async Task<FraudPayment[]?> ReadDecidedAsync(
        NpgsqlConnection connection, CaseRow row, CancellationToken cancellation)
    {
        const string Sql = "select alert_id from alerts where case_id = @CaseId and outcome = @Outcome";

        var ids = await connection.QueryAsync<Guid>(Sql, new { row.CaseId, row.Outcome }, cancellation);
        return row.PaymentCount > AlertRow.MaxPayments
            ? null
            : [.. (await AlertStore.ReadPaymentsAsync(connection, [.. ids], cancellation)).SelectMany(alert => alert)];
    }

    public async Task PublishClosedAsync(
        NpgsqlConnection connection, CaseRow row, FraudPayment[]? payments, CancellationToken cancellation)
    {
        var ids = await connection.QueryAsync<Guid>(AlertIds, new { row.CaseId }, cancellation);
        var closed = new FraudCaseClosed
        {
            CaseId = row.CaseId,
            Fraud = Outcome.ToLabel(row.Outcome!) == true,
            AlertIds = [.. ids],
            ClosedAt = row.ClosedAt!.Value,
            Outcome = row.Outcome,
            Version = row.Version,
            ClosedBy = row.ClosedBy,
            Payments = payments,
            Note = row.Note,
        };
        await outbox.AddAsync(
            connection, [new OutboxMessage(PaymentIds.CaseUpdate(row.CaseId, row.Version), closed)], cancellation);
    }

    private static Task WriteAsync(NpgsqlConnection connection, CaseRow row, CancellationToken cancellation)
    {
        const string Sql = """
            update cases
            set state = @State, outcome = @Outcome, assignee = @Assignee, locked_by = @LockedBy,
                locked_until = @LockedUntil, snoozed_until = @SnoozedUntil, snoozed_severity = @SnoozedSeverity,
                note = @Note, version = @Version, changed_at = @ChangedAt, closed_at = @ClosedAt, closed_by = @ClosedBy
            where case_id = @CaseId
            """;

        // The end of a snooze is the only time that a caller chooses, and it may have any offset.
        return connection.ExecuteAsync(
            Sql, row with { SnoozedUntil = row.SnoozedUntil?.ToUniversalTime() }, cancellation);
    }

    private static Task AddNoteAsync(
        NpgsqlConnection connection,
        Guid caseId,
        string author,
        string body,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into case_notes (case_id, author, body, at) values (@caseId, @author, @body, @now)
            """;

        return connection.ExecuteAsync(Sql, new { caseId, author, body, now = now.UtcDateTime }, cancellation);
    }

    // Lock first and compute the totals afterwards, so that an alert that joined in the meantime is included.
    private static async Task<CaseRow?> LockAsync(
        NpgsqlConnection connection, Guid caseId, CancellationToken cancellation)
    {
        await connection.ExecuteAsync(
            "select from cases where case_id = @caseId for update", new { caseId }, cancellation);
        return await ReadAsync(connection, caseId, cancellation);
    }

    public static Task<CaseRow?> ReadAsync(
        NpgsqlConnection connection, Guid caseId, CancellationToken cancellation)
    {
        const string Sql = $"select {CaseRow.Columns} from cases c {CaseRow.Alerts} where c.case_id = @caseId";

        return connection.QuerySingleOrDefaultAsync<CaseRow>(Sql, new { caseId }, cancellation);
    }
}
