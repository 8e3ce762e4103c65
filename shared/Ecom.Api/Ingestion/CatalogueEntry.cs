using System.Text.Json;
using Ecom.Contracts.Catalogue;

namespace Ecom.Api.Ingestion;

/// <summary>A product as the shop last described it.</summary>
public sealed record CatalogueEntry
{
    /// <summary>The shop's id of the product.</summary>
    public required string ProductId { get; init; }

    /// <summary>The name of the product.</summary>
    public required string Name { get; init; }

    /// <summary>The brand.</summary>
    public string? Brand { get; init; }

    /// <summary>The main category path.</summary>
    public string? Category { get; init; }

    /// <summary>The price in minor units of its currency.</summary>
    public long? Price { get; init; }

    /// <summary>The ISO 4217 code of the price's currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The number of units that the shop last reported as in stock, negative if they are owed.</summary>
    public int? Stock { get; init; }

    /// <summary>Whether the product is on sale.</summary>
    public required bool Active { get; init; }

    /// <summary>Whether shoppers can find it in the web shop. Only listed products are recommended.</summary>
    public bool Listed { get; init; } = true;

    /// <summary>What decides that: choice, shop, add_on or orders_only. It is null by default.</summary>
    public string? ListedReason { get; init; }

    /// <summary>Whether it can be ordered while it is out of stock.</summary>
    public bool BackordersAllowed { get; init; }

    /// <summary>Whether it is shipped; null if unknown.</summary>
    public bool? RequiresShipping { get; init; }

    /// <summary>The price that the shop's pages show, in minor units; null if that is the price.</summary>
    public long? DisplayPrice { get; init; }

    /// <summary>"goods", "tip", "shipping" or "fee".</summary>
    public required string Type { get; init; }

    /// <summary>The name by language code.</summary>
    public IReadOnlyDictionary<string, string>? Names { get; init; }

    /// <summary>The id of the parent of this variant.</summary>
    public string? Group { get; init; }

    /// <summary>The name of that parent.</summary>
    public string? GroupName { get; init; }

    /// <summary>What distinguishes the variant within its group, such as its size.</summary>
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>All category paths, the main one first.</summary>
    public required IReadOnlyList<string> Categories { get; init; }

    /// <summary>The attributes by name. Each is a string, a number, a Boolean or an array of them.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Attributes { get; init; }

    /// <summary>The description as plain text.</summary>
    public string? Description { get; init; }

    /// <summary>The http or https URL of the main image.</summary>
    public string? ImageUrl { get; init; }

    /// <summary>The http or https URL of the product's page.</summary>
    public string? Url { get; init; }

    /// <summary>The shop's cost of one unit, in minor units of its currency.</summary>
    public long? Cost { get; init; }

    /// <summary>The ISO 4217 code of the cost's currency.</summary>
    public string? CostCurrency { get; init; }

    /// <summary>The number of units that the shop last reported for each location.</summary>
    public IReadOnlyDictionary<string, int>? StockByLocation { get; init; }

    /// <summary>The contents of a bundle.</summary>
    public IReadOnlyList<BundleComponent>? Components { get; init; }

    /// <summary>The start of availability, inclusive.</summary>
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The end of availability, exclusive.</summary>
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>The time of the last change.</summary>
    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>Other ids under which events and imports may name the product.</summary>
    public IReadOnlyList<string>? Aliases { get; init; }
}
