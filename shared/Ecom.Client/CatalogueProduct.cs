using System.Text.Json.Serialization;

namespace Ecom.Client;

/// <summary>A complete catalogue product. Omitted values become unknown.</summary>
public sealed record CatalogueProduct
{
    /// <summary>The product id, 1–100 characters.</summary>
    [JsonPropertyName("product_id")]
    public required string ProductId { get; init; }

    /// <summary>The display name.</summary>
    [JsonPropertyName("name")]
    public required string Name { get; init; }

    /// <summary>The brand name.</summary>
    [JsonPropertyName("brand")]
    public string? Brand { get; init; }

    /// <summary>Category path, levels separated by " / ".</summary>
    [JsonPropertyName("category")]
    public string? Category { get; init; }

    /// <summary>List price in major units.</summary>
    [JsonPropertyName("price")]
    public decimal? Price { get; init; }

    /// <summary>The unit cost in major units; null if unknown.</summary>
    [JsonPropertyName("cost")]
    public decimal? Cost { get; init; }

    /// <summary>The ISO 4217 currency code; null means the shop's base currency.</summary>
    [JsonPropertyName("currency")]
    public string? Currency { get; init; }

    /// <summary>The units on hand; null means unknown, not zero.</summary>
    [JsonPropertyName("stock")]
    public int? Stock { get; init; }

    /// <summary>False when the shop no longer sells it.</summary>
    [JsonPropertyName("active")]
    public bool Active { get; init; } = true;

    /// <summary>The start of availability, inclusive; null if there is none.</summary>
    [JsonPropertyName("available_from")]
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The end of availability, exclusive; null if there is none.</summary>
    [JsonPropertyName("available_until")]
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>Up to 50 additional attributes, whose names must not contain a colon; null if unknown.</summary>
    [JsonPropertyName("attributes")]
    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    /// <summary>The time of the change; null means the time of receipt.</summary>
    [JsonPropertyName("changed_at")]
    public DateTimeOffset? ChangedAt { get; init; }
}
