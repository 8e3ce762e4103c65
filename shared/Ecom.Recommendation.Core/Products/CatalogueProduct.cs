using System.Text;
using System.Text.Json.Serialization;
using Ecom.Contracts.Catalogue;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Products;

/// <summary>The product data that recommendations use.</summary>
internal sealed record CatalogueProduct
{
    private const string Separator = ", ";

    public required string ProductId { get; init; }

    /// <summary>Increases with each change of the product.</summary>
    public long Version { get; init; }

    public required string Name { get; init; }

    public string? Brand { get; init; }

    /// <summary>Path, levels separated by " / "; null if unknown.</summary>
    public string? Category { get; init; }

    public string[] OtherCategories { get; init; } = [];

    /// <summary>The id of this variant's parent; null if it has none.</summary>
    public string? GroupId { get; init; }

    public string? GroupName { get; init; }

    /// <summary>It is not stored, but set by <see cref="Grouping"/>.</summary>
    public Ancestry? Ancestry { get; init; }

    /// <summary>The <see cref="ProductDetails"/> as UTF-8 JSON; null until an upgrade has filled it.</summary>
    public byte[]? Details { get; init; }

    /// <summary>The result of <see cref="Terms.FromDescription"/>; null until an upgrade has filled it.</summary>
    public int[]? DescriptionTerms { get; init; }

    /// <summary>The product that has this entry. It is not stored, but set by <see cref="Catalogue"/>.</summary>
    [JsonIgnore]
    public Product? Owner { get; init; }

    public string? ImageUrl { get; init; }

    public string? Url { get; init; }

    /// <summary>List price in minor units of the shop's base currency; null if unknown.</summary>
    public long? Price { get; init; }

    /// <summary>The price for a card, in the same unit; null if that is <see cref="Price"/>.</summary>
    public long? DisplayPrice { get; init; }

    /// <summary>Currency of the price, ISO 4217.</summary>
    public string? Currency { get; init; }

    /// <summary>The units in stock. Null means unknown, not zero.</summary>
    public int? Stock { get; init; }

    /// <summary>Whether live orders have used up that stock.</summary>
    public bool SoldOut { get; init; }

    public required bool Active { get; init; }

    /// <summary>Whether shoppers can find it in the web shop.</summary>
    public bool Listed { get; init; } = true;

    public bool BackordersAllowed { get; init; }

    /// <summary>When the shop first had it as active, in UTC; null if never, and the epoch if unknown.</summary>
    public DateTime? AddedAt { get; init; }

    /// <summary>Like <see cref="AddedAt"/>, but by the time at which ingestion received it.</summary>
    public DateTime? ReceivedAt { get; init; }

    /// <summary>The start of availability, inclusive; null if there is none.</summary>
    public DateTimeOffset? AvailableFrom { get; init; }

    /// <summary>The end of availability, exclusive; null if there is none.</summary>
    public DateTimeOffset? AvailableUntil { get; init; }

    /// <summary>The attributes and the options of a variant, as "name:value".</summary>
    public string[] Attributes { get; init; } = [];

    /// <summary>Whether it can be ordered, ignoring its availability dates.</summary>
    public bool CanBeSold => Active && (BackordersAllowed || (Stock is not 0 && !SoldOut));

    /// <summary>Returns what a message says about the product itself, without its stock and its times.</summary>
    public static CatalogueProduct From(ProductChanged product) => new()
    {
        ProductId = product.ProductId,
        Version = product.Version,
        Name = product.Name,
        Brand = product.Brand,
        Category = product.Category,
        OtherCategories = product.Categories?.Skip(1).ToArray() ?? [],
        GroupId = product.Group,
        GroupName = product.GroupName,
        Details = Encoding.UTF8.GetBytes(ProductDetails.Serialize(product)),
        DescriptionTerms = Terms.FromDescription(product.Description),
        Price = product.Price?.BaseAmount,
        Currency = product.Price?.BaseCurrency,
        Active = product.Active,
        Listed = product.Listed,
        Attributes =
        [
            .. (product.Attributes?.AsEnumerable() ?? []).Concat(product.Options?.AsEnumerable() ?? [])
                .SelectMany(one => GetValues(one.Value).Select(value => $"{one.Key}:{value}")),
        ],
    };

    /// <summary>Returns whether the id is that of its parent, or of a parent further up.</summary>
    public bool IsUnder(string id) => GroupId == id || Ancestry?.OuterIds.Contains(id) is true;

    /// <summary>Returns whether any of its categories lies within any of the given ones.</summary>
    public bool IsInAny(IReadOnlyList<string> categories)
    {
        foreach (var other in OtherCategories)
        {
            if (CategoryPath.IsWithinAny(other, categories))
            {
                return true;
            }
        }

        return CategoryPath.IsWithinAny(Category, categories);
    }

    // Ingestion joins multiple values into one string. A product with the sizes S and M must match each of them.
    private static IEnumerable<string> GetValues(string text) =>
        text.Contains(Separator, StringComparison.Ordinal) ? text.Split(Separator).Prepend(text) : [text];
}
