namespace Ecom.Contracts.Fraud;

/// <summary>
/// An alert gained a payment, a higher severity or a new state. Published by fraud, and also as raw JSON on the
/// exchange fraud.alerts.
/// </summary>
public sealed record FraudAlertUpdated
{
    /// <summary>The id of the alert.</summary>
    public required Guid AlertId { get; init; }

    /// <summary>
    /// The current state: "open", "confirmed", "dismissed" or "closed". A closed alert was neither confirmed nor
    /// dismissed; see the outcome.
    /// </summary>
    public required string State { get; init; }

    /// <summary>When the alert changed, in UTC.</summary>
    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The alert's version after the change. The update with the higher version is newer.</summary>
    public int Version { get; init; } = 1;

    /// <summary>
    /// The kind of change: "occurred", "escalated", "acknowledged", "assigned", "resolved", "reopened", "merged",
    /// "revised" or "disputed". Null if the update was stored without it.
    /// </summary>
    public string? Change { get; init; }

    /// <summary>As in <see cref="FraudAlertRaised.DedupKey"/>.</summary>
    public string? DedupKey { get; init; }

    /// <summary>The alert's current urgency.</summary>
    public FraudSeverity? Severity { get; init; }

    /// <summary>The strictest decision on any of the alert's payments.</summary>
    public FraudDecision? Decision { get; init; }

    /// <summary>The highest score of a payment of the alert, in [0, 1].</summary>
    public double? Score { get; init; }

    /// <summary>The number of payments in the alert so far.</summary>
    public int? Occurrences { get; init; }

    /// <summary>The total amount at risk across the alert's payments, in the base currency.</summary>
    public Money? AmountAtRisk { get; init; }

    /// <summary>The payment that joined the alert or whose decision was revised; otherwise null.</summary>
    public string? PaymentId { get; init; }

    /// <summary>The reasons for the payment that joined, strongest first; null for other changes.</summary>
    public IReadOnlyList<FraudReason>? Reasons { get; init; }

    /// <summary>The person assigned to the alert; null if it is unassigned.</summary>
    public string? Assignee { get; init; }

    /// <summary>"confirmed_fraud", "suspected", "false_positive" or "inconclusive"; null while open.</summary>
    public string? Outcome { get; init; }

    /// <summary>The case of the alert.</summary>
    public Guid? CaseId { get; init; }

    /// <summary>
    /// The ring that the alert covers; null if there is none. An alert raised for one customer has it from the time the
    /// ring is detected.
    /// </summary>
    public Guid? RingId { get; init; }

    /// <summary>The number of customers in the ring at its last payment; null if there is no ring.</summary>
    public int? RingCustomers { get; init; }

    /// <summary>
    /// The ring's alert that this alert was merged into and that now holds its payments. A merged alert has the state
    /// "closed".
    /// </summary>
    public Guid? MergedInto { get; init; }

    /// <summary>The client whose key made the change; null if a payment caused it.</summary>
    public string? By { get; init; }

    /// <summary>Trace id of the request that caused the change; null if not sampled.</summary>
    public string? TraceId { get; init; }

    /// <summary>The order of the payment in <see cref="PaymentId"/>; null if it is not known.</summary>
    public string? OrderId { get; init; }

    /// <summary>The payment's new decision if a result from the bank revised it; otherwise null.</summary>
    public FraudDecision? RevisedDecision { get; init; }

    /// <summary>The risk of the payment in <see cref="PaymentId"/>; null if it is not known.</summary>
    public FraudRisk? Risk { get; init; }

    /// <summary>The payments to which the outcome applies; null if there is no outcome.</summary>
    public IReadOnlyList<FraudPayment>? Payments { get; init; }
}
