using System.Text.Json.Serialization;

namespace Ecom.Forecasting.Storage;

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
