using System.Text.Json.Serialization;

namespace Ecom.Forecasting.Storage;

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
