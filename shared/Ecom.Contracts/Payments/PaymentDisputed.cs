namespace Ecom.Contracts.Payments;

/// <summary>
/// A bank or cardholder disputed a payment. This is the fraud label, which arrives weeks after the payment. Published
/// by ingestion.
/// </summary>
public sealed record PaymentDisputed
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The disputed payment.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The order that was paid, which finds the payment if its id does not; null if unknown.</summary>
    public string? OrderId { get; init; }

    /// <summary>The sender's id of the dispute. Its newest report wins. Null if not provided.</summary>
    public string? DisputeId { get; init; }

    /// <summary>"fraud" or "other"; null without a reason.</summary>
    public string? Category { get; init; }

    /// <summary>
    /// "warning", "inquiry", "open", "won", "lost", "closed" or "refunded"; null if it was not recorded.
    /// </summary>
    public string? Status { get; init; }

    /// <summary>
    /// The reason provided, for example "fraudulent" or "product_not_received"; null if there is none.
    /// </summary>
    public string? Reason { get; init; }

    /// <summary>
    /// The event time at which the shop received the dispute, in UTC. The label applies from this time.
    /// </summary>
    public required DateTimeOffset DisputedAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key, which is the payment id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
