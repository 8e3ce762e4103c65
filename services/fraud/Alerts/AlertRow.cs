using System.Diagnostics;
using System.Text.Json;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Alerts;

/// <summary>A row of the <c>alerts</c> table.</summary>
internal sealed record AlertRow
{
    /// <summary>The number of payments from which an alert is full, so that its outcome fits one message.</summary>
    public const int MaxPayments = 5_000;

    public const string Columns = """
        position, alert_id, state, note, outcome, severity, decision, score, occurrences, base_amount, base_currency,
        dedup_base, window_start, version, acknowledged_at, acknowledged_by, assignee, closed_at, closed_by, last_at,
        case_id, body, reason_codes, ring_id, ring_customers, merged_into, risk, expected_loss
        """;

    public required long Position { get; init; }

    public required Guid AlertId { get; init; }

    public required string State { get; init; }

    public required string? Note { get; init; }

    public required string? Outcome { get; init; }

    public required short Severity { get; init; }

    public required string Decision { get; init; }

    public required double Score { get; init; }

    public required int Occurrences { get; init; }

    public required long BaseAmount { get; init; }

    public required string BaseCurrency { get; init; }

    public required string DedupBase { get; init; }

    public required DateTimeOffset WindowStart { get; init; }

    public required int Version { get; init; }

    public required DateTimeOffset? AcknowledgedAt { get; init; }

    public required string? AcknowledgedBy { get; init; }

    public required string? Assignee { get; init; }

    public required DateTimeOffset? ClosedAt { get; init; }

    public required string? ClosedBy { get; init; }

    public required DateTimeOffset LastAt { get; init; }

    public required Guid? CaseId { get; init; }

    public required string Body { get; init; }

    public required string[] ReasonCodes { get; init; }

    public required Guid? RingId { get; init; }

    public required int? RingCustomers { get; init; }

    public required Guid? MergedInto { get; init; }

    public required string? Risk { get; init; }

    public required long ExpectedLoss { get; init; }

    public FraudSeverity SeverityLevel => (FraudSeverity)Severity;

    public FraudRisk? ReadRisk() => Risk is null ? null : JsonSerializer.Deserialize<FraudRisk>(Risk);

    public Alert ToAlert() => new()
    {
        Position = Position,
        State = State,
        Note = Note,
        Risk = ReadRisk(),
        ExpectedLoss = ExpectedLoss,
        Outcome = Outcome,
        DedupKey = AlertKey.Create(DedupBase, WindowStart),
        Severity = SeverityLevel,
        Decision = Enum.Parse<FraudDecision>(Decision),
        Score = Score,
        Occurrences = Occurrences,
        AmountAtRisk = BaseMoney.From(BaseAmount, BaseCurrency),
        Version = Version,
        AcknowledgedAt = AcknowledgedAt,
        AcknowledgedBy = AcknowledgedBy,
        Assignee = Assignee,
        CaseId = CaseId,
        LastAt = LastAt,
        ClosedAt = ClosedAt,
        ClosedBy = ClosedBy,
        RingId = RingId,
        RingCustomers = RingCustomers,
        MergedInto = MergedInto,
        Raised = JsonSerializer.Deserialize<FraudAlertRaised>(Body, JsonSerializerOptions.Web)!,
    };

    /// <summary>Returns the update message that reports the alert's current state.</summary>
    public FraudAlertUpdated ToUpdate(string change, DateTimeOffset now, string? by = null) => new()
    {
        AlertId = AlertId,
        State = State,
        UpdatedAt = now,
        Version = Version,
        Change = change,
        DedupKey = AlertKey.Create(DedupBase, WindowStart),
        Severity = SeverityLevel,
        Decision = Enum.Parse<FraudDecision>(Decision),
        Score = Score,
        Occurrences = Occurrences,
        AmountAtRisk = BaseMoney.From(BaseAmount, BaseCurrency),
        Assignee = Assignee,
        Outcome = Outcome,
        CaseId = CaseId,
        RingId = RingId,
        RingCustomers = RingCustomers,
        MergedInto = MergedInto,
        By = by,
        TraceId = Activity.Current is { Recorded: true } current ? current.TraceId.ToHexString() : null,
    };
}

/// <summary>The kinds of change to an alert after it was raised.</summary>
internal static class AlertChange
{
    public const string Occurred = "occurred";
    public const string Escalated = "escalated";
    public const string Resolved = "resolved";
    public const string Reopened = "reopened";
    public const string Merged = "merged";
    public const string Revised = "revised";
    public const string Disputed = "disputed";
}
