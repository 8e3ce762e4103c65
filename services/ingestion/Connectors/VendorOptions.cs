using System.Text.Json;

namespace Ecom.Ingestion.Connectors;

/// <summary>A shop system or payment provider.</summary>
public enum Vendor
{
    Shopify,
    WooCommerce,
    Stripe,
}

/// <summary>A kind of object in a vendor's API and webhooks.</summary>
public enum VendorResource
{
    Order,
    Refund,
    Product,
    Customer,
    Charge,
    Dispute,
    FraudWarning,
}

/// <summary>The settings and related data that are needed to convert a vendor's object.</summary>
internal sealed record VendorOptions
{
    /// <summary>The time for changes that have none.</summary>
    public required DateTimeOffset Now { get; init; }

    /// <summary>Whether the object is history, which raises no alerts.</summary>
    public bool Backfill { get; init; }

    /// <summary>
    /// The time before which a shop's payments and disputes are history, whatever <see cref="Backfill"/> is.
    /// </summary>
    public DateTimeOffset? ScreenedFrom { get; init; }

    /// <summary>Whether a cash-on-delivery order is a sale before it is shipped.</summary>
    public bool CashOnDelivery { get; init; } = true;

    /// <summary>The name of the order of a Shopify refund or dispute, such as "#1001".</summary>
    public string? OrderId { get; init; }

    /// <summary>When that order was placed, in ISO 8601; null if that is unknown.</summary>
    public string? OrderTime { get; init; }

    /// <summary>The parent product of a WooCommerce variation.</summary>
    public JsonElement? Parent { get; init; }

    /// <summary>The product ids that are already known, by the vendor's id of the variant.</summary>
    public IReadOnlyDictionary<string, string> ProductIds { get; init; } = new Dictionary<string, string>();

    /// <summary>The currency of product prices; null for the shop's currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The address of a Shopify storefront, for the links of its products.</summary>
    public Uri? ShopUrl { get; init; }

    public bool IsHistory(DateTimeOffset at) => ScreenedFrom is { } start ? at < start : Backfill;
}

/// <summary>The result of converting a vendor's object.</summary>
internal sealed record VendorEvents
{
    /// <summary>Events in the format of <c>POST /v1/batch</c>.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Events { get; init; } = [];

    /// <summary>Products in the format of <c>PUT /v1/products/bulk</c>.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Products { get; init; } = [];

    /// <summary>The ids of those products, by the vendor's id of the variant.</summary>
    public IReadOnlyDictionary<string, string> ProductIds { get; init; } = new Dictionary<string, string>();

    /// <summary>The reasons why a valid object gave no events or products.</summary>
    public IReadOnlyList<string> Skipped { get; init; } = [];

    /// <summary>The reasons why the object cannot be read.</summary>
    public IReadOnlyList<string> Errors { get; init; } = [];
}
