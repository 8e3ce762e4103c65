using System.Text.Json;
using System.Text.Json.Nodes;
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

    /// <summary>The name by language code, such as "de".</summary>
    [JsonPropertyName("names")]
    public IReadOnlyDictionary<string, string>? Names { get; init; }

    /// <summary>"goods", which is the default, "gift_card", "tip", "shipping" or "fee".</summary>
    [JsonPropertyName("type")]
    public string? Type { get; init; }

    /// <summary>The id of the parent that this variant shares with its other sizes or colours.</summary>
    [JsonPropertyName("group")]
    public string? Group { get; init; }

    /// <summary>The name of that parent.</summary>
    [JsonPropertyName("group_name")]
    public string? GroupName { get; init; }

    /// <summary>What distinguishes the variant within its group, such as its size and colour.</summary>
    [JsonPropertyName("options")]
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The description as plain text. The first 5,000 characters are stored.</summary>
    [JsonPropertyName("description")]
    public string? Description { get; init; }

    /// <summary>The http or https URL of the main image.</summary>
    [JsonPropertyName("image_url")]
    public string? ImageUrl { get; init; }

    /// <summary>The http or https URL of the product's page.</summary>
    [JsonPropertyName("url")]
    public string? Url { get; init; }

    /// <summary>The contents of a bundle, up to 100 products.</summary>
    [JsonPropertyName("components")]
    public IReadOnlyList<BundledProduct>? Components { get; init; }

    /// <summary>The brand name.</summary>
    [JsonPropertyName("brand")]
    public string? Brand { get; init; }

    /// <summary>Category path, levels separated by " / ".</summary>
    [JsonPropertyName("category")]
    public string? Category { get; init; }

    /// <summary>Several category paths. The main one is <see cref="Category"/>, or else the first.</summary>
    public IReadOnlyList<string>? Categories { get; init; }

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

    /// <summary>The units at each warehouse or store. Locations that are left out keep their stock.</summary>
    [JsonPropertyName("stock_by_location")]
    public IReadOnlyDictionary<string, int>? StockByLocation { get; init; }

    /// <summary>False when the shop no longer sells it.</summary>
    [JsonPropertyName("active")]
    public bool Active { get; init; } = true;

    /// <summary>Whether shoppers can find it in the web shop. With null, it is listed unless it is an add-on.</summary>
    [JsonPropertyName("listed")]
    public bool? Listed { get; init; }

    /// <summary>Whether it can be ordered, and so recommended, while it is out of stock.</summary>
    [JsonPropertyName("backorders_allowed")]
    public bool? BackordersAllowed { get; init; }

    /// <summary>Whether it is shipped; null if unknown.</summary>
    [JsonPropertyName("requires_shipping")]
    public bool? RequiresShipping { get; init; }

    /// <summary>The price that your pages show in major units, if it differs from <see cref="Price"/>.</summary>
    [JsonPropertyName("display_price")]
    public decimal? DisplayPrice { get; init; }

    /// <summary>The start of availability, inclusive; null if there is none.</summary>
    [JsonPropertyName("available_from")]
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The end of availability, exclusive; null if there is none.</summary>
    [JsonPropertyName("available_until")]
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>Up to 50 additional attributes, whose names must not contain a colon; null if unknown.</summary>
    [JsonPropertyName("attributes")]
    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    /// <summary>Further attributes, whose values can be text, numbers, Booleans or lists of them.</summary>
    public IReadOnlyDictionary<string, object>? TypedAttributes { get; init; }

    /// <summary>The time of the change; null means the time of receipt.</summary>
    [JsonPropertyName("changed_at")]
    public DateTimeOffset? ChangedAt { get; init; }

    // The API has one field for the categories and one for the attributes.
    internal JsonNode ToRequest(JsonSerializerOptions json)
    {
        var request = JsonSerializer.SerializeToNode(this with { Categories = null, TypedAttributes = null }, json)!;
        if (Categories is not null)
        {
            request["category"] = JsonSerializer.SerializeToNode(Categories.Prepend(Category).OfType<string>(), json);
        }

        foreach (var (name, value) in TypedAttributes?.AsEnumerable() ?? [])
        {
            (request["attributes"] ??= new JsonObject())[name] = JsonSerializer.SerializeToNode(value, json);
        }

        return request;
    }
}
