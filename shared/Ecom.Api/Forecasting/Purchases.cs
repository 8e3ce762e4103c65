using System.Text.Json.Serialization;

namespace Ecom.Api.Forecasting;

/// <summary>A purchase order with all its lines, as the supplier receives it.</summary>
public sealed record Purchase
{
    // A response states the base value, but not the rate from which the service works it out.
    private readonly long? _statedBaseValue;

    public required Guid OrderId { get; init; }

    /// <summary>The order number, such as PO-00012. It is empty in a preview.</summary>
    public string Number { get; init; } = "";

    /// <summary>The supplier ID, or null for products without a supplier.</summary>
    public string? Supplier { get; init; }

    public string? SupplierName { get; init; }

    public string? SupplierAddress { get; init; }

    /// <summary>The state: placed, partly_received, received or cancelled.</summary>
    public string State => Lines.Any(line => line.Outstanding > 0)
        ? Lines.Any(line => line.ReceivedQuantity > 0) ? "partly_received" : "placed"
        : Lines.All(line => line.Cancelled) ? "cancelled" : "received";

    /// <summary>Whether any units are overdue.</summary>
    public bool Late => Lines.Any(line => line.Late);

    public required DateTimeOffset PlacedAt { get; init; }

    /// <summary>The person or API key that placed the order.</summary>
    public required string PlacedBy { get; init; }

    /// <summary>The earliest day on which outstanding units are expected, or null if there are none.</summary>
    public DateOnly? ExpectedOn => Lines.Where(line => line.Outstanding > 0).Min(line => (DateOnly?)line.ExpectedOn);

    /// <summary>The ISO 4217 code of the currency of the prices.</summary>
    public required string Currency { get; init; }

    /// <summary>The value of the lines with a price, in minor units of the order's currency.</summary>
    public long Value => long.CreateSaturating(Lines.Sum(line => (decimal)(line.Value ?? 0)));

    /// <summary>The value in minor units of the base currency, at the exchange rate of the order's day.</summary>
    public long BaseValue
    {
        get => _statedBaseValue ?? long.CreateSaturating(Math.Round(Value * MinorRate, MidpointRounding.AwayFromZero));
        init => _statedBaseValue = value;
    }

    /// <summary>The number of lines that are missing from the value because their price is unknown.</summary>
    public int LinesWithoutPrice => Lines.Count(line => line is { UnitPrice: null, Units: > 0 });

    /// <summary>The supplier's current minimum order value, in minor units of the order's currency.</summary>
    public long? MinimumOrderValue { get; init; }

    /// <summary>The amount by which the value is below the minimum, in minor units of the order's currency.</summary>
    public long Shortfall => Math.Max(0, (MinimumOrderValue ?? 0) - Value);

    public string? DeliveryAddress { get; init; }

    /// <summary>A note for the supplier.</summary>
    public string? Note { get; init; }

    public IReadOnlyList<PurchaseLine> Lines { get; init; } = [];

    [JsonIgnore]
    public decimal MinorRate { get; init; }

    /// <summary>Whether the order came from a sheet.</summary>
    [JsonIgnore]
    public bool IsImported { get; init; }
}

/// <summary>One product of a purchase order.</summary>
public sealed record PurchaseLine
{
    /// <summary>The ID of the line, which is also that of its proposal.</summary>
    public required Guid LineId { get; init; }

    /// <summary>The number of the line within its order, from 1.</summary>
    public int Position { get; init; }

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
    public int Outstanding => Math.Max(0, Units - ReceivedQuantity);

    /// <summary>The price of one unit in minor units of the order's currency, or null if it is unknown.</summary>
    public long? UnitPrice { get; init; }

    /// <summary>The cost of one unit in minor units of the base currency, or null if it is unknown.</summary>
    public long? UnitCost { get; init; }

    /// <summary>The value of the units that were not cancelled, in minor units of the order's currency.</summary>
    public long? Value => UnitPrice is { } price ? long.CreateSaturating((Int128)price * Units) : null;

    public DateOnly ExpectedOn { get; init; }

    /// <summary>Whether any units are overdue.</summary>
    public bool Late { get; init; }

    /// <summary>Whether the units that have not arrived were cancelled.</summary>
    public bool Cancelled { get; init; }

    /// <summary>The units that have arrived or will arrive.</summary>
    [JsonIgnore]
    public int Units => Cancelled ? ReceivedQuantity : Quantity;

    [JsonIgnore]
    public Guid HeaderId { get; init; }
}
