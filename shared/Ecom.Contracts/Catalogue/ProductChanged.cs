using System.Text.Json;

namespace Ecom.Contracts.Catalogue;

/// <summary>
/// A product was added or changed. The message contains the complete product. Published by ingestion.
/// </summary>
/// <remarks>Consumers store the fields that they need. The highest <see cref="Version"/> wins.</remarks>
public sealed record ProductChanged
{
    /// <summary>The unique event id, assigned by ingestion. It is also the message id.</summary>
    public required Guid EventId { get; init; }

    /// <summary>Product id, 1–100 characters.</summary>
    public required string ProductId { get; init; }

    /// <summary>Increases with each change of this product.</summary>
    public required long Version { get; init; }

    /// <summary>The display name.</summary>
    public required string Name { get; init; }

    /// <summary>The name by language code, for example "de": "Hemd"; null if there are no translations.</summary>
    public IReadOnlyDictionary<string, string>? Names { get; init; }

    /// <summary>
    /// "goods", "gift_card", "tip", "shipping" or "fee". Anything but goods is published as inactive, without brand,
    /// category or stock, and is no sale in later orders.
    /// </summary>
    public string Type { get; init; } = "goods";

    /// <summary>The id of the parent that this variant shares with its other sizes or colours; null if none.</summary>
    public string? Group { get; init; }

    /// <summary>The name of that parent; null if unknown.</summary>
    public string? GroupName { get; init; }

    /// <summary>What distinguishes the variant within its group, for example "size": "M"; null if unknown.</summary>
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The description, to be shown as plain text; null if unknown.</summary>
    public string? Description { get; init; }

    /// <summary>The http or https URL of the main image; null if unknown.</summary>
    public string? ImageUrl { get; init; }

    /// <summary>The http or https URL of the product's page; null if unknown.</summary>
    public string? Url { get; init; }

    /// <summary>The contents of a bundle, which never include the bundle itself; null for other products.</summary>
    public IReadOnlyList<BundleComponent>? Components { get; init; }

    /// <summary>Brand; null if unknown.</summary>
    public string? Brand { get; init; }

    /// <summary>The main category path, levels separated by " / "; null if unknown.</summary>
    public string? Category { get; init; }

    /// <summary>All category paths, the main one first. If it is null, use <see cref="Category"/>.</summary>
    public IReadOnlyList<string>? Categories { get; init; }

    /// <summary>List price; null if unknown.</summary>
    public Money? Price { get; init; }

    /// <summary>The price that the shop's pages show, such as with tax; null if that is the list price.</summary>
    public Money? DisplayPrice { get; init; }

    /// <summary>The shop's cost per unit; null if unknown.</summary>
    public Money? Cost { get; init; }

    /// <summary>The units on hand, 0 or more. Null means unknown, not zero.</summary>
    public int? Stock { get; init; }

    /// <summary>The units owed to customers, which the shop reported as negative stock; null if none.</summary>
    public int? BackOrders { get; init; }

    /// <summary>The units at each location, which add up to <see cref="Stock"/>; null if unknown.</summary>
    public IReadOnlyDictionary<string, int>? StockByLocation { get; init; }

    /// <summary>
    /// When the shop last reported the stock, in UTC; null if unknown. A later time is a new stock count, even if the
    /// number is the same.
    /// </summary>
    public DateTimeOffset? StockReportedAt { get; init; }

    /// <summary>
    /// True if only the stock differs from the previous version, so a consumer that ignores stock can skip the message.
    /// </summary>
    public bool IsStockOnly { get; init; }

    /// <summary>False when the shop no longer sells it.</summary>
    public bool Active { get; init; } = true;

    /// <summary>False when shoppers cannot find it in the web shop, so that it must not be recommended.</summary>
    public bool Listed { get; init; } = true;

    /// <summary>True for an unlisted product that the checkout adds to orders, such as parcel insurance.</summary>
    public bool IsAddOn { get; init; }

    /// <summary>Whether it can be ordered while it is out of stock.</summary>
    public bool BackordersAllowed { get; init; }

    /// <summary>The start of availability in UTC, inclusive; null if there is none.</summary>
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The end of availability in UTC, exclusive; null if there is none.</summary>
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>Additional attributes by name, for example "colour": "red"; null if unknown.</summary>
    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    /// <summary>The same attributes as JSON strings, numbers, Booleans or arrays of them; null if unknown.</summary>
    public IReadOnlyDictionary<string, JsonElement>? TypedAttributes { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alerts or notifications.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The partition key, which is the product id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}
