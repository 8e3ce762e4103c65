using System.Text.Json.Serialization;

namespace Ecom.Contracts.Orders;

/// <summary>One dated change of an order's value. The amounts of returns and cancellations are negative.</summary>
public sealed record LedgerEntry
{
    /// <summary>When it happened, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>One of sale, edit, return and cancellation.</summary>
    public required string Action { get; init; }

    /// <summary>One of product, shipping, gift_card, tip, fee and adjustment. Only products are sales.</summary>
    public required string Kind { get; init; }

    /// <summary>The product or gift card; absent for other kinds and for unknown goods.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ProductId { get; init; }

    /// <summary>The signed quantity, which may be fractional. It is 0 if only money moved.</summary>
    [JsonConverter(typeof(NumberConverter))]
    public decimal Quantity { get; init; }

    /// <summary>Whether returned goods can be sold again; absent if unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Restocked { get; init; }

    /// <summary>The amounts in the shop's base currency.</summary>
    public required LedgerAmounts Base { get; init; }

    /// <summary>The amounts in the order's currency; absent if that is the base currency.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LedgerAmounts? Original { get; init; }

    /// <summary>
    /// The tax rate of a sold product, such as 0.19; absent unless the sender's figures determine it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonConverter(typeof(NumberConverter))]
    public decimal? TaxRate { get; init; }

    /// <summary>Whether the price of a sale included its tax; absent if it did not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TaxIncluded { get; init; }

    /// <summary>Whether the shop's settings or an inference supplied what the sender did not state.</summary>
    public bool Estimated { get; init; }

    /// <summary>Explains an adjustment or a contradiction in the reports; otherwise absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Note { get; init; }
}

/// <summary>The amounts of a ledger entry, in minor units. All except the tax itself exclude tax.</summary>
public sealed record LedgerAmounts
{
    /// <summary>The value before discounts, which is always net plus discount.</summary>
    public long Gross { get => Net + Discount; init => _ = value; }

    /// <summary>The line's discount and its share of the order's.</summary>
    public long Discount { get; init; }

    /// <summary>The value after discounts.</summary>
    public long Net { get; init; }

    /// <summary>The tax.</summary>
    public long Tax { get; init; }

    /// <summary>The amount by which the gross value is below the list price; absent if it is 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long ListReduction { get; init; }

    /// <summary>The cost that the line states. If it is absent, the catalogue's cost applies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Cost { get; init; }
}
