using System.Text.Json.Serialization;

namespace Ecom.Forecasting.Purchasing;

/// <summary>One line of a purchase order, with its delivery status.</summary>
internal sealed record PurchaseOrder
{
    /// <summary>The order ID. For an order placed from a proposal, it is the proposal ID.</summary>
    public required Guid OrderId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>The product name, or null if the product is not in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>The supplier at the time of the order, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>The state: placed, partly_received, received or cancelled.</summary>
    public required string State { get; init; }

    /// <summary>Whether any units are overdue.</summary>
    public required bool Late { get; init; }

    /// <summary>The number of units ordered.</summary>
    public required int Quantity { get; init; }

    /// <summary>The number of units received so far.</summary>
    public required int ReceivedQuantity { get; init; }

    /// <summary>The cost of one unit in minor units of the base currency, or null if it is unknown.</summary>
    public long? UnitCost { get; init; }

    public required DateTimeOffset PlacedAt { get; init; }

    /// <summary>The person or API key that placed the order.</summary>
    public required string PlacedBy { get; init; }

    public required DateTimeOffset ExpectedAt { get; init; }

    /// <summary>When the most recent delivery was received.</summary>
    public DateTimeOffset? ReceivedAt { get; init; }

    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>The person or API key that cancelled the order.</summary>
    public string? CancelledBy { get; init; }

    /// <summary>The number of the purchase order that this is a line of.</summary>
    public string? Number { get; init; }
}

/// <summary>The quantity and delivery time of an order placed from a proposal.</summary>
/// <example>{"quantity": 144}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PlacedOrder
{
    /// <summary>The number of units. The default is the proposed quantity.</summary>
    public int? Quantity { get; init; }

    /// <summary>The expected delivery time. The default is the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }
}

/// <summary>An order that was placed without a proposal.</summary>
/// <example>{"productId": "mug", "quantity": 120, "unitCost": 350}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ManualOrderRequest
{
    public required string ProductId { get; init; }

    /// <summary>The number of units ordered.</summary>
    public required int Quantity { get; init; }

    /// <summary>The expected delivery time. The default is the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }

    /// <summary>The supplier ID. The default is the product's supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>
    /// The cost of one unit, in minor units of the base currency. The default comes from the product's supply terms.
    /// </summary>
    public long? UnitCost { get; init; }
}
