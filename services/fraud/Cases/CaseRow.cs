using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Cases;

internal static class CaseState
{
    public const string Open = "open";
    public const string Investigating = "investigating";
    public const string Closed = "closed";

    /// <summary>The case's alerts were moved to another case.</summary>
    public const string Merged = "merged";

    public static IReadOnlyList<string> All { get; } = [Open, Investigating, Closed, Merged];
}

/// <summary>A row of the <c>cases</c> table, with the totals of its alerts.</summary>
internal sealed record CaseRow
{
    /// <summary>The columns to select with <c>from cases c</c> and <see cref="Alerts"/>.</summary>
    public const string Columns = """
        c.case_id, c.position, c.state, c.outcome, c.customer_id, c.device_id, c.assignee, c.locked_by,
        c.locked_until, c.snoozed_until, c.snoozed_severity, c.merged_into, c.note, c.version, c.opened_at,
        c.changed_at, c.closed_at, c.closed_by, a.alert_count, a.payment_count, a.severity, a.base_amount,
        a.base_currency, a.ring_customers, a.expected_loss, c.linked_by, (
            select coalesce(top_reason, body::jsonb #>> '{reasons,0,text}') from alerts
            where alerts.case_id = c.case_id and alerts.merged_into is null
            order by score desc, alerts.position limit 1) as reason
        """;

    public const string Alerts = $"""
        left join lateral (
            select count(*)::integer as alert_count, coalesce(sum(occurrences), 0)::integer as payment_count,
                coalesce(max(severity), 0)::smallint as severity, coalesce(sum(base_amount), 0)::bigint as base_amount,
                min(base_currency) as base_currency, max(ring_customers) as ring_customers,
                coalesce(sum(expected_loss) filter (where alerts.state = 'open' or c.state = 'closed'), 0)::bigint
                    as expected_loss
            from alerts where alerts.case_id = c.case_id and merged_into is null) a on true
        """;

    public required Guid CaseId { get; init; }

    public required long Position { get; init; }

    public required string State { get; init; }

    public required string? Outcome { get; init; }

    public required string? CustomerId { get; init; }

    public required string? DeviceId { get; init; }

    public required string? Assignee { get; init; }

    public required string? LockedBy { get; init; }

    public required DateTimeOffset? LockedUntil { get; init; }

    public required DateTimeOffset? SnoozedUntil { get; init; }

    public required short? SnoozedSeverity { get; init; }

    public required Guid? MergedInto { get; init; }

    public required string? Note { get; init; }

    public required int Version { get; init; }

    public required DateTimeOffset OpenedAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    public required DateTimeOffset? ClosedAt { get; init; }

    public required string? ClosedBy { get; init; }

    public required int AlertCount { get; init; }

    public required int PaymentCount { get; init; }

    public required short Severity { get; init; }

    public required long BaseAmount { get; init; }

    public required string? BaseCurrency { get; init; }

    public int? RingCustomers { get; init; }

    public string? Reason { get; init; }

    public long ExpectedLoss { get; init; }

    public string? LinkedBy { get; init; }

    public bool IsActive => State is CaseState.Open or CaseState.Investigating;

    public bool IsSnoozed(DateTimeOffset now) => SnoozedUntil > now && Severity <= (SnoozedSeverity ?? 0);

    /// <summary>
    /// Returns the deadline, or null if the case is no longer active. A snoozed case is not due before its snooze ends.
    /// </summary>
    public DateTimeOffset? DueAt(CaseOptions options, DateTimeOffset now)
    {
        if (!IsActive)
        {
            return null;
        }

        var due = OpenedAt + options.Within((FraudSeverity)Severity);
        return IsSnoozed(now) && SnoozedUntil > due ? SnoozedUntil : due;
    }

    /// <summary>Returns the fields for an audit record, which outlives the erasure of customers and notes.</summary>
    public object ToAudit() => new { State, Outcome, Assignee, LockedBy, SnoozedUntil, MergedInto, PaymentCount };

    public Case ToCase(CaseOptions options, DateTimeOffset now) => new()
    {
        CaseId = CaseId,
        Position = Position,
        State = State,
        Outcome = Outcome,
        Severity = (FraudSeverity)Severity,
        Alerts = AlertCount,
        Payments = PaymentCount,
        AmountAtRisk = BaseCurrency is { } currency ? BaseMoney.From(BaseAmount, currency) : null,
        Reason = Reason,
        ExpectedLoss = ExpectedLoss,
        LinkedBy = LinkedBy,
        RingCustomers = RingCustomers,
        CustomerId = CustomerId,
        DeviceId = DeviceId,
        Assignee = Assignee,
        LockedBy = LockedUntil > now ? LockedBy : null,
        LockedUntil = LockedUntil > now ? LockedUntil : null,
        SnoozedUntil = IsSnoozed(now) ? SnoozedUntil : null,
        DueAt = DueAt(options, now),
        MergedInto = MergedInto,
        Note = Note,
        Version = Version,
        OpenedAt = OpenedAt,
        ChangedAt = ChangedAt,
        ClosedAt = ClosedAt,
        ClosedBy = ClosedBy,
    };
}
