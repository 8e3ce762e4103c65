using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Catalogue;

namespace Ecom.Recommendation.Products;

/// <summary>The product data that only responses need. It stays in memory as JSON until the product is shown.</summary>
internal sealed record ProductDetails(
    IReadOnlyDictionary<string, string>? Names,
    IReadOnlyDictionary<string, string>? Options,
    IReadOnlyDictionary<string, JsonElement>? Attributes)
{
    private static readonly JsonSerializerOptions _json =
        new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    public static string Serialize(ProductChanged product)
    {
        var attributes = product.TypedAttributes
            ?? product.Attributes?.ToDictionary(one => one.Key, one => JsonSerializer.SerializeToElement(one.Value));
        return JsonSerializer.Serialize(new ProductDetails(product.Names, product.Options, attributes), _json);
    }

    public static ProductDetails Read(CatalogueProduct? product) => product?.Details is { } json
        ? JsonSerializer.Deserialize<ProductDetails>(json, _json)!
        : new ProductDetails(null, null, null);

    /// <summary>Returns the primary languages of the names, which come first, without parsing the rest.</summary>
    public static List<string> ReadLanguages(CatalogueProduct product)
    {
        var languages = new List<string>();
        var reader = new Utf8JsonReader(product.Details ?? "{}"u8);
        if (reader.Read() && reader.Read() && reader.TokenType == JsonTokenType.PropertyName
            && reader.ValueTextEquals("names"u8) && reader.Read())
        {
            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                languages.Add(Languages.GetPrimary(Languages.Normalise(reader.GetString()!)).ToString());
                reader.Skip();
            }
        }

        return languages;
    }
}
