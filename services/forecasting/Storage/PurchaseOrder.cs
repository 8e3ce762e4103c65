using System.Text.Json.Serialization;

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

/// <summary>What was ordered on a proposal.</summary>
/// <example>{"quantity": 144}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PlacedOrder
{
    /// <summary>Units; default what was proposed.</summary>
    public int? Quantity { get; init; }

    /// <summary>When they are expected; default at the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }
}

/// <summary>An order that was placed without a proposal.</summary>
/// <example>{"productId": "mug", "quantity": 120, "unitCost": 350}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record HandPlacedOrder
{
    public required string ProductId { get; init; }

    /// <summary>Units.</summary>
    public required int Quantity { get; init; }

    /// <summary>When they are expected; default at the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }

    /// <summary>From whom; default who sells the product to the shop.</summary>
    public string? Supplier { get; init; }

    /// <summary>What one unit costs, minor units of the base currency; default as the product's supply says.</summary>
    public long? UnitCost { get; init; }
}
