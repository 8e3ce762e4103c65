using System.Text.Json.Serialization;

namespace Ecom.Contracts.Orders;

/// <summary>Corrects what earlier messages said about an order. Published by ingestion.</summary>
/// <remarks>
/// Once an order has changed, this message also follows each of its other messages. A consumer can therefore keep the
/// highest version and ignore the rest. A message concerns one person: an order that moves to another customer is
/// emptied in one version and filled in the next.
/// </remarks>
public sealed record OrderChanged
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The shop's order number.</summary>
    public required string OrderId { get; init; }

    /// <summary>The version of the order. It is 2 after the first change, and the highest wins.</summary>
    public required int Version { get; init; }

    /// <summary>The result of all earlier messages about the order, which may arrive later than this one.</summary>
    public required OrderState Previous { get; init; }

    /// <summary>The new state. An unchanged part keeps its event id, and a changed part has a new one.</summary>
    public required OrderState Current { get; init; }

    /// <summary>True if the order no longer exists, because its import was undone; otherwise absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Removed { get; init; }

    /// <summary>When ingestion received the change, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key: the customer id, or else the anonymous id, or else the order id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}

/// <summary>An order with its cancellation and refunds.</summary>
public sealed record OrderState
{
    /// <summary>The order; null if it is unknown or is moving to another customer.</summary>
    public OrderPlaced? Order { get; init; }

    /// <summary>The cancellation; null if the order is not cancelled.</summary>
    public OrderCancelled? Cancellation { get; init; }

    /// <summary>The refunds that count.</summary>
    public IReadOnlyList<OrderRefunded> Refunds { get; init; } = [];
}
