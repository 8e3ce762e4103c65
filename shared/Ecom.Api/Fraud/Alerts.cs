using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Fraud;

namespace Ecom.Api.Fraud;

/// <summary>A fraud alert and its current state.</summary>
public sealed record Alert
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

    /// <summary>The risk of the payment with the highest expected loss. Null if it was not recorded.</summary>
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

/// <summary>The RabbitMQ queue of alerts.</summary>
public sealed record AlertQueue
{
    /// <summary>The user that can only consume the queue. <c>ecom alert-account</c> prints its password.</summary>
    public required string User { get; init; }

    /// <summary>The virtual host of the queue.</summary>
    public required string VirtualHost { get; init; }

    /// <summary>The name of the queue.</summary>
    public required string Queue { get; init; }

    /// <summary>The name of the queue that keeps rejected messages.</summary>
    public required string DeadLetterQueue { get; init; }

    /// <summary>The number of messages that wait for a consumer.</summary>
    public long? Waiting { get; init; }

    /// <summary>The number of connected consumers.</summary>
    public long? Consumers { get; init; }

    /// <summary>The number of messages in the dead-letter queue.</summary>
    public long? DeadLetters { get; init; }
}

/// <summary>An entry in the history of an alert or case.</summary>
public sealed record EventResponse
{
    /// <summary>The position in the log of all alert and case events.</summary>
    public required long Position { get; init; }

    /// <summary>The kind of event, such as alert.raised.</summary>
    public required string Kind { get; init; }

    /// <summary>The version of the alert or case after the event.</summary>
    public required int Version { get; init; }

    /// <summary>The API client that caused the event, or null if a payment caused it.</summary>
    public required string? By { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The event's details, which depend on its kind.</summary>
    public required JsonElement Data { get; init; }
}
