using System.Text.Json.Serialization;

namespace Ecom.Contracts.Orders;

/// <summary>An entire order was cancelled before delivery. Published by ingestion.</summary>
public sealed record OrderCancelled
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The id of the cancelled order. The order itself may arrive later than this message, or never.</summary>
    public required string OrderId { get; init; }

    /// <summary>Known customer; null if unknown.</summary>
    public string? CustomerId { get; init; }

    /// <summary>The reason provided by the shop; null if there is none.</summary>
    public string? Reason { get; init; }

    /// <summary>
    /// The ledger entries. They are absent while the order is unknown, and in messages of earlier releases.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<LedgerEntry>? Ledger { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset CancelledAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key: the customer id, or else the order id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
