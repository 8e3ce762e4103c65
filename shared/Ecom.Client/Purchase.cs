namespace Ecom.Client;

/// <summary>A purchase order with all its lines, as the supplier receives it.</summary>
public sealed record Purchase
{
    /// <summary>The ID, which stays the same if the number changes.</summary>
    public required Guid OrderId { get; init; }

    /// <summary>The order number, such as PO-00012. It is empty in a preview.</summary>
    public string Number { get; init; } = "";

    /// <summary>The supplier ID, or null for products without a supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>The supplier's display name.</summary>
    public string? SupplierName { get; init; }

    /// <summary>The supplier's current address.</summary>
    public string? SupplierAddress { get; init; }

    /// <summary>The state: placed, partly_received, received or cancelled.</summary>
    public required string State { get; init; }

    /// <summary>Whether any units are overdue.</summary>
    public bool Late { get; init; }

    /// <summary>When the order was placed.</summary>
    public required DateTimeOffset PlacedAt { get; init; }

    /// <summary>The person or API key that placed the order.</summary>
    public required string PlacedBy { get; init; }

    /// <summary>The earliest day on which outstanding units are expected, or null if there are none.</summary>
    public DateOnly? ExpectedOn { get; init; }

    /// <summary>The ISO 4217 code of the currency of the prices.</summary>
    public required string Currency { get; init; }

    /// <summary>The value of the lines with a price, in minor units of the order's currency.</summary>
    public long Value { get; init; }

    /// <summary>The value in minor units of the base currency, at the exchange rate of the order's day.</summary>
    public long BaseValue { get; init; }

    /// <summary>The number of lines that are missing from the value because their price is unknown.</summary>
    public int LinesWithoutPrice { get; init; }

    /// <summary>The supplier's current minimum order value, in minor units of the order's currency.</summary>
    public long? MinimumOrderValue { get; init; }

    /// <summary>The amount by which the value is below the minimum, in minor units of the order's currency.</summary>
    public long Shortfall { get; init; }

    /// <summary>The address to deliver to.</summary>
    public string? DeliveryAddress { get; init; }

    /// <summary>A note for the supplier.</summary>
    public string? Note { get; init; }

    /// <summary>The lines, including cancelled ones.</summary>
    public IReadOnlyList<PurchaseLine> Lines { get; init; } = [];
}

/// <summary>One product of a purchase order.</summary>
public sealed record PurchaseLine
{
    /// <summary>The ID of the line, which is also that of its proposal.</summary>
    public required Guid LineId { get; init; }

    /// <summary>The number of the line within its order, from 1.</summary>
    public int Position { get; init; }

    /// <summary>The product.</summary>
    public required string ProductId { get; init; }

    /// <summary>The product name, or null if the product is not in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>The options of a variant, such as "colour: navy, size: M".</summary>
    public string? Variant { get; init; }

    /// <summary>The supplier's number for the product.</summary>
    public string? ArticleNumber { get; init; }

    /// <summary>The number of units ordered.</summary>
    public int Quantity { get; init; }

    /// <summary>The number of units received so far.</summary>
    public int ReceivedQuantity { get; init; }

    /// <summary>The number of units that are still expected.</summary>
    public int Outstanding { get; init; }

    /// <summary>The price of one unit in minor units of the order's currency, or null if it is unknown.</summary>
    public long? UnitPrice { get; init; }

    /// <summary>The cost of one unit in minor units of the base currency, or null if it is unknown.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The value of the units that were not cancelled, in minor units of the order's currency.</summary>
    public long? Value { get; init; }

    /// <summary>The expected day of delivery.</summary>
    public DateOnly ExpectedOn { get; init; }

    /// <summary>Whether any units are overdue.</summary>
    public bool Late { get; init; }

    /// <summary>Whether the units that have not arrived were cancelled.</summary>
    public bool Cancelled { get; init; }
}
