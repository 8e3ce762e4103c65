namespace Ecom.Forecasting.Storage;

/// <summary>What was ordered of one product, and what has come of it.</summary>
internal sealed record PurchaseOrder
{
    /// <summary>That of the proposal, if it was placed on one.</summary>
    public required Guid OrderId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>Null if the catalogue does not know the product.</summary>
    public string? Name { get; init; }

    /// <summary>The supplier when it was placed, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>placed, partly_received, received or cancelled.</summary>
    public required string State { get; init; }

    /// <summary>Some of it should have come and has not.</summary>
    public required bool Late { get; init; }

    /// <summary>The number of units ordered.</summary>
    public required int Quantity { get; init; }

    /// <summary>Units of them that have come.</summary>
    public required int ReceivedQuantity { get; init; }

    /// <summary>What one unit costs the shop, minor units of the base currency; null if unknown.</summary>
    public long? UnitCost { get; init; }

    public required DateTimeOffset PlacedAt { get; init; }

    /// <summary>Client of the key that placed it.</summary>
    public required string PlacedBy { get; init; }

    public required DateTimeOffset ExpectedAt { get; init; }

    /// <summary>When the newest units came.</summary>
    public DateTimeOffset? ReceivedAt { get; init; }

    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>Client of the key that cancelled it.</summary>
    public string? CancelledBy { get; init; }
}
