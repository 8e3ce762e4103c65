namespace Ecom.Client;

/// <summary>A purchase order that no proposal led to.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Quantity">Units.</param>
public sealed record NewSupplierOrder(string ProductId, int Quantity)
{
    /// <summary>When they come; null is the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }

    /// <summary>From whom; null is the product's supplier.</summary>
    public string? Supplier { get; init; }

    /// <summary>Minor units of the base currency; null is as the product's supply says.</summary>
    public long? UnitCost { get; init; }
}

/// <summary>A purchase order, and what has come of it.</summary>
/// <param name="OrderId">To report deliveries by.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Supplier">From whom; null if unknown.</param>
/// <param name="State">placed, partly_received, received or cancelled.</param>
/// <param name="Late">Some of it should have come and has not.</param>
/// <param name="Quantity">Units ordered.</param>
/// <param name="ReceivedQuantity">Units that have come.</param>
/// <param name="UnitCost">Minor units of the base currency; null if unknown.</param>
/// <param name="PlacedAt">When it was placed.</param>
/// <param name="ExpectedAt">When it should come.</param>
public sealed record SupplierOrder(
    Guid OrderId,
    string ProductId,
    string? Supplier,
    string State,
    bool Late,
    int Quantity,
    int ReceivedQuantity,
    long? UnitCost,
    DateTimeOffset PlacedAt,
    DateTimeOffset ExpectedAt)
{
    /// <summary>Null if the catalogue does not know the product.</summary>
    public string? Name { get; init; }

    /// <summary>Client of the key that placed it.</summary>
    public string? PlacedBy { get; init; }

    /// <summary>When the newest units came.</summary>
    public DateTimeOffset? ReceivedAt { get; init; }

    /// <summary>When it was cancelled; null if it was not.</summary>
    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>Client of the key that cancelled it.</summary>
    public string? CancelledBy { get; init; }
}
