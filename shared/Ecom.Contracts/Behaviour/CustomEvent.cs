namespace Ecom.Contracts.Behaviour;

/// <summary>
/// A custom event defined by the shop, such as "Newsletter Signed Up", or any event without a dedicated message type.
/// </summary>
public sealed record CustomEvent
{
    /// <summary>The unique event id, assigned by ingestion.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The event name as sent by the shop, 1–100 characters.</summary>
    public required string Name { get; init; }

    /// <summary>Known customer, 1–100 characters; null while anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>
    /// The storefront's browser id; null if not provided. An event always has a customer id or an anonymous id.
    /// </summary>
    public string? AnonymousId { get; init; }

    /// <summary>The id of the related product; null if there is none.</summary>
    public string? ProductId { get; init; }

    /// <summary>
    /// Up to 50 additional properties by name. Numbers and Booleans are converted to text, and e-mail addresses are
    /// replaced by keyed hashes.
    /// </summary>
    public IReadOnlyDictionary<string, string> Properties { get; init; } = new Dictionary<string, string>();

    /// <summary>The session, device and network that the event came from.</summary>
    public required Source Source { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset OccurredAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alert, webhook, reorder or
    /// segment event.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The key that partitioned consumers order by: the customer id, or else the anonymous id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
