using System.Text.Json.Serialization;

namespace Ecom.Api.Forecasting;

/// <summary>The values of a purchase order. In a change, omitted values stay as they are.</summary>
/// <example>{"note": "Please deliver before noon.", "lines": [{"productId": "mug", "quantity": 120}]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PurchaseRequest
{
    /// <summary>A UUID that makes placing the order idempotent. By default a new one is generated.</summary>
    public Guid? OrderId { get; init; }

    /// <summary>Your own order number, of up to 50 characters. The default is the next in sequence.</summary>
    public string? Number { get; init; }

    /// <summary>The supplier ID. The default is the supplier of the products.</summary>
    public string? Supplier { get; init; }

    /// <summary>The ISO 4217 code of the prices. The default is the supplier's. It cannot be changed.</summary>
    public string? Currency { get; init; }

    /// <summary>The address, of up to 500 characters. The default is the last one used. "" means none.</summary>
    public string? DeliveryAddress { get; init; }

    /// <summary>A note for the supplier, of up to 2,000 characters. "" means none.</summary>
    public string? Note { get; init; }

    /// <summary>The expected day of all open lines. The default is the end of each product's lead time.</summary>
    public DateOnly? ExpectedOn { get; init; }

    /// <summary>The lines to add or change. An order has 1 to 2,000 lines.</summary>
    public IReadOnlyList<PurchaseLineRequest>? Lines { get; init; }
}

/// <summary>A line to add or change.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PurchaseLineRequest
{
    /// <summary>The line to change. It is needed only if the product is on several lines.</summary>
    public Guid? LineId { get; init; }

    public string? ProductId { get; init; }

    /// <summary>The number of units. A new line requires it.</summary>
    public int? Quantity { get; init; }

    /// <summary>
    /// The price of one unit, in minor units of the order's currency. The default comes from the supply terms.
    /// </summary>
    public long? UnitPrice { get; init; }

    /// <summary>The supplier's number for the product. The default comes from the supply terms.</summary>
    public string? ArticleNumber { get; init; }

    public DateOnly? ExpectedOn { get; init; }

    /// <summary>Whether to cancel the units that have not arrived.</summary>
    public bool Cancel { get; init; }
}

/// <summary>The received quantities of some lines of a purchase order.</summary>
/// <example>{"lines": [{"productId": "mug", "receivedQuantity": 48}]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ReceiptRequest
{
    public required IReadOnlyList<ReceivedLine> Lines { get; init; }
}

/// <summary>The received quantity of one line.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ReceivedLine
{
    /// <summary>The line. It is needed only if the product is on several lines.</summary>
    public Guid? LineId { get; init; }

    public string? ProductId { get; init; }

    /// <summary>The total number of units received so far. Sending the same number again changes nothing.</summary>
    public required int ReceivedQuantity { get; init; }
}
