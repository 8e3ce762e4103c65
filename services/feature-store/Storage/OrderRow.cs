using System.Text.Json.Serialization;

namespace Ecom.FeatureStore.Storage;

/// <summary>One order; a line of the NDJSON answer.</summary>
internal sealed record OrderRow
{
    public required string OrderId { get; init; }

    public string? CustomerId { get; init; }

    public string? AnonymousId { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>Order total, minor units of the base currency.</summary>
    public required long Amount { get; init; }

    /// <summary>Whether it was cancelled before the end of the asked range.</summary>
    public required bool Cancelled { get; init; }

    /// <summary>
    /// What went back before the end of the asked range, minor units of the base currency. A refund that names no order
    /// is one of the customer's last order before it.
    /// </summary>
    public required long Refunded { get; init; }

    /// <summary>Codes of the whole order, with commas between them; absent if there was none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Coupon { get; init; }

    public required IReadOnlyList<OrderRowLine> Lines { get; init; }
}

/// <summary>One product of an order.</summary>
internal sealed record OrderRowLine
{
    public required string ProductId { get; init; }

    /// <summary>The number of units.</summary>
    public required long Quantity { get; init; }

    /// <summary>Units times price, minor units of the base currency.</summary>
    public required long Amount { get; init; }

    /// <summary>Units times list price, minor units of the base currency; absent if the shop stated none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ListAmount { get; init; }

    /// <summary>What the units cost the shop, minor units of the base currency; absent if it did not say.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Cost { get; init; }

    /// <summary>Code that lowered the price; absent if there was none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Coupon { get; init; }
}
