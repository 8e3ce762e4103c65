using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Ingestion.Events;

// These types only describe the bodies in the OpenAPI document. The handlers read the JSON themselves.

/// <summary>A product. With a name it replaces the stored product; without one, only the given fields change.</summary>
/// <example>
/// {"product_id": "mug", "name": "Stoneware mug", "category": "Home / Kitchen", "price": 12.99, "currency": "GBP",
///  "stock": 40, "attributes": {"colour": "red"}}
/// </example>
internal sealed record ProductRequest
{
    /// <summary>The product's id. Required in a batch; otherwise it must match the id in the path.</summary>
    [JsonPropertyName("product_id")]
    public string? ProductId { get; init; }

    /// <summary>The display name. Required for a new product unless <see cref="Merge"/> is true.</summary>
    public string? Name { get; init; }

    /// <summary>The name by language code, such as "de".</summary>
    public IReadOnlyDictionary<string, string>? Names { get; init; }

    /// <summary>"goods", which is the default, "gift_card", "tip", "shipping" or "fee".</summary>
    public string? Type { get; init; }

    /// <summary>The id of the parent that this variant shares with its other sizes or colours.</summary>
    public string? Group { get; init; }

    /// <summary>The name of that parent.</summary>
    [JsonPropertyName("group_name")]
    public string? GroupName { get; init; }

    /// <summary>What distinguishes the variant within its group, such as its size and colour.</summary>
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The description as plain text. The first 5,000 characters are stored.</summary>
    public string? Description { get; init; }

    /// <summary>The http or https URL of the main image.</summary>
    [JsonPropertyName("image_url")]
    public string? ImageUrl { get; init; }

    /// <summary>The http or https URL of the product's page.</summary>
    public string? Url { get; init; }

    /// <summary>The contents of a bundle, up to 100 products. A bundle cannot contain itself.</summary>
    public IReadOnlyList<ComponentRequest>? Components { get; init; }

    public string? Brand { get; init; }

    /// <summary>Up to 50 other ids of the product, such as a new SKU. They are added to the stored ones.</summary>
    public IReadOnlyList<string>? Aliases { get; init; }

    /// <summary>The category path, with levels separated by <c>/</c> or <c>&gt;</c>.</summary>
    /// <remarks>An array of up to 50 paths is also accepted. The first is the main category.</remarks>
    public string? Category { get; init; }

    /// <summary>The list price in major units of <see cref="Currency"/>, such as 12.99.</summary>
    public decimal? Price { get; init; }

    /// <summary>The price that your pages show, such as with tax, if it differs from <see cref="Price"/>.</summary>
    [JsonPropertyName("display_price")]
    public decimal? DisplayPrice { get; init; }

    /// <summary>The shop's cost of one unit, in major units of <see cref="Currency"/>.</summary>
    public decimal? Cost { get; init; }

    /// <summary>An ISO 4217 code. The default is the shop's base currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The units in stock, negative if they are owed. After a delivery, send it on its own.</summary>
    public int? Stock { get; init; }

    /// <summary>The warehouse or store that <see cref="Stock"/> refers to. Without it, that is the total.</summary>
    public string? Location { get; init; }

    /// <summary>The units at each warehouse or store. Locations that are left out keep their stock.</summary>
    [JsonPropertyName("stock_by_location")]
    public IReadOnlyDictionary<string, int?>? StockByLocation { get; init; }

    /// <summary>Whether the product is on sale.</summary>
    public bool? Active { get; init; }

    /// <summary>Whether shoppers can find it in the web shop. The default is true, except for add-ons.</summary>
    public bool? Listed { get; init; }

    /// <summary>Whether it can be ordered, and so recommended, while it is out of stock.</summary>
    [JsonPropertyName("backorders_allowed")]
    public bool? BackordersAllowed { get; init; }

    /// <summary>Whether it is shipped. This helps to recognise add-ons.</summary>
    [JsonPropertyName("requires_shipping")]
    public bool? RequiresShipping { get; init; }

    /// <summary>Whether the description comes from order lines instead of a catalogue.</summary>
    [JsonPropertyName("from_orders")]
    public bool? FromOrders { get; init; }

    /// <summary>The time from which it is on sale, inclusive.</summary>
    [JsonPropertyName("available_from")]
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The time until which it is on sale, exclusive.</summary>
    [JsonPropertyName("available_until")]
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>Up to 50 attributes by name. Each is a string, a number, a Boolean or an array of them.</summary>
    public JsonElement? Attributes { get; init; }

    /// <summary>The time of the change. The default is the time of receipt.</summary>
    [JsonPropertyName("changed_at")]
    public DateTimeOffset? ChangedAt { get; init; }

    /// <summary>Whether this is imported history.</summary>
    public bool? Backfill { get; init; }

    /// <summary>Whether to change only the given fields even if there is a name. Null then removes a value.</summary>
    public bool? Merge { get; init; }

    /// <summary>Whether a partial update keeps the attributes and options that it does not name.</summary>
    [JsonPropertyName("merge_attributes")]
    public bool? MergeAttributes { get; init; }
}

/// <summary>A product that a bundle contains.</summary>
/// <param name="ProductId">The id of the contained product.</param>
/// <param name="Quantity">The number of units in one bundle.</param>
internal sealed record ComponentRequest([property: JsonPropertyName("product_id")] string ProductId, int Quantity = 1);

/// <summary>A batch of products.</summary>
/// <param name="Products">Up to 500 products.</param>
/// <example>
/// {"products": [{"product_id": "mug", "name": "Stoneware mug", "price": 12.99, "stock": 40},
///  {"product_id": "tea", "name": "Green tea", "price": 4.5, "stock": 200}]}
/// </example>
internal sealed record ProductBatchRequest(IReadOnlyList<ProductRequest> Products);
