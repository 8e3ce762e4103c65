using Ecom.Contracts;
using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Alerts;

/// <summary>A fraud alert and its current state.</summary>
internal sealed record Alert
{
    /// <summary>The position in the order in which alerts were raised. It is the paging cursor.</summary>
    public required long Position { get; init; }

    /// <summary>
    /// One of open, confirmed (fraud), dismissed (not fraud) or closed (undetermined; see <see cref="Outcome"/>).
    /// </summary>
    public required string State { get; init; }

    /// <summary>confirmed_fraud, suspected, false_positive or inconclusive; null while open.</summary>
    public required string? Outcome { get; init; }

    /// <summary>The note written when the alert was closed, or null if there is none.</summary>
    public required string? Note { get; init; }

    /// <summary>The entity, leading reason and window start. Later payments with the same key join the alert.</summary>
    public required string DedupKey { get; init; }

    public required FraudSeverity Severity { get; init; }

    /// <summary>The strictest decision among the alert's payments.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>The highest score of its payments, in [0, 1].</summary>
    public required double Score { get; init; }

    /// <summary>The risk of the payment with the highest expected loss. Null in alerts from earlier releases.</summary>
    public required FraudRisk? Risk { get; init; }

    /// <summary>The expected loss if the shop takes all its payments, in minor units of the base currency.</summary>
    public required long ExpectedLoss { get; init; }

    /// <summary>The number of payments in the alert.</summary>
    public required int Occurrences { get; init; }

    /// <summary>The total amount of the alert's payments, in the base currency.</summary>
    public required Money AmountAtRisk { get; init; }

    /// <summary>
    /// Increases with each change. Send it as If-Match or <c>version</c> to detect concurrent changes.
    /// </summary>
    public required int Version { get; init; }

    public required DateTimeOffset? AcknowledgedAt { get; init; }

    public required string? AcknowledgedBy { get; init; }

    public required string? Assignee { get; init; }

    /// <summary>
    /// The case that contains the alert, or null if the alert was raised before cases were introduced.
    /// </summary>
    public required Guid? CaseId { get; init; }

    /// <summary>The time at which the alert's latest payment was attempted.</summary>
    public required DateTimeOffset LastAt { get; init; }

    public required DateTimeOffset? ClosedAt { get; init; }

    public required string? ClosedBy { get; init; }

    /// <summary>The ring whose campaign the alert covers, or null if there is none.</summary>
    public required Guid? RingId { get; init; }

    /// <summary>The number of customers in the ring at the time of the latest payment.</summary>
    public required int? RingCustomers { get; init; }

    /// <summary>The campaign alert that this alert's payments were merged into, or null if it was not merged.</summary>
    public required Guid? MergedInto { get; init; }

    /// <summary>The alert as it was first raised.</summary>
    public required FraudAlertRaised Raised { get; init; }
}

/// <summary>A payment that belongs to an alert.</summary>
internal sealed record AlertPayment
{
    public required string PaymentId { get; init; }

    /// <summary>The payment's order, or null if it is not known.</summary>
    public required string? OrderId { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long BaseAmount { get; init; }

    public required DateTimeOffset OccurredAt { get; init; }
}

/// <summary>The filter for listing alerts. Null properties are ignored.</summary>
internal sealed record AlertFilter
{
    public string? State { get; init; }

    public FraudSeverity? Severity { get; init; }

    public FraudDecision? Decision { get; init; }

    public string? Customer { get; init; }

    public string? Device { get; init; }

    /// <summary>The order id of any of the alert's payments.</summary>
    public string? Order { get; init; }

    /// <summary>The id of any of the alert's payments.</summary>
    public string? Payment { get; init; }

    /// <summary>Hashes or device ids, separated by commas, of which any payment has one.</summary>
    public string? Identifier { get; init; }

    public bool? Assigned { get; init; }

    public string? Reason { get; init; }

    public string? Assignee { get; init; }

    public Guid? CaseId { get; init; }

    public DateTimeOffset? Since { get; init; }

    public DateTimeOffset? Until { get; init; }
}
