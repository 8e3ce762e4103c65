namespace Ecom.Contracts.Catalogue;

/// <summary>
/// A product was added or changed. The message contains the complete product. Published by ingestion.
/// </summary>
/// <remarks>Consumers store the fields that they need. The highest <see cref="Version"/> wins.</remarks>
public sealed record ProductChanged
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>Product id, 1–100 characters.</summary>
    public required string ProductId { get; init; }

    /// <summary>Increases with each change of this product.</summary>
    public required long Version { get; init; }

    /// <summary>The display name.</summary>
    public required string Name { get; init; }

    /// <summary>Brand; null if unknown.</summary>
    public string? Brand { get; init; }

    /// <summary>Category path, levels separated by " / "; null if unknown.</summary>
    public string? Category { get; init; }

    /// <summary>List price; null if unknown.</summary>
    public Money? Price { get; init; }

    /// <summary>What one unit costs the shop; null if unknown.</summary>
    public Money? Cost { get; init; }

    /// <summary>The units on hand, 0 or more. Null means unknown, not zero.</summary>
    public int? Stock { get; init; }

    /// <summary>
    /// When the shop last reported the stock, in UTC; null if unknown. A later time is a new stock count, even if the
    /// number is the same.
    /// </summary>
    public DateTimeOffset? StockReportedAt { get; init; }

    /// <summary>Deprecated. Use <see cref="StockReportedAt"/>, which has the same value.</summary>
    public DateTimeOffset? StockToldAt { get => StockReportedAt; init => StockReportedAt ??= value; }

    /// <summary>False when the shop no longer sells it.</summary>
    public bool Active { get; init; } = true;

    /// <summary>The start of availability in UTC, inclusive; null if there is none.</summary>
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The end of availability in UTC, exclusive; null if there is none.</summary>
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>Additional attributes by name, for example "colour": "red"; null if unknown.</summary>
    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key, which is the product id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
