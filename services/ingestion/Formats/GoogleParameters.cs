using System.Collections.Frozen;
using System.Text.Json;

namespace Ecom.Ingestion.Formats;

/// <summary>
/// Translates the parameters and items of a Google Analytics 4 event to properties in Segment's format.
/// </summary>
internal static class GoogleParameters
{
    // These events can list several products, and are split into one event per product.
    private static readonly FrozenSet<string> _aboutOneProduct = FrozenSet.Create(
        "view_item", "select_item", "add_to_cart", "remove_from_cart", "add_to_wishlist");

    private static readonly FrozenDictionary<string, string> _itemFields = new Dictionary<string, string>
    {
        ["item_id"] = "product_id",
        ["item_name"] = "name",
        ["item_brand"] = "brand",
        ["item_variant"] = "variant",
        ["index"] = "position",
    }.ToFrozenDictionary();

    private static readonly string[] _categories =
        ["item_category", "item_category2", "item_category3", "item_category4", "item_category5"];

    /// <summary>
    /// Returns the items that each become an event, or one undefined element if the event is not split.
    /// </summary>
    public static IEnumerable<JsonElement> GetProducts(JsonElement one) =>
        one.Find("params").Find("items") is { ValueKind: JsonValueKind.Array } items
        && _aboutOneProduct.Contains(one.FindText("name") ?? "")
            ? items.EnumerateArray().DefaultIfEmpty()
            : [default];

    /// <summary>Writes all parameters of an event into the open object.</summary>
    public static void Write(Utf8JsonWriter to, JsonElement parameters, bool isOrder)
    {
        foreach (var (name, value) in parameters.Entries())
        {
            switch (name)
            {
                case "items" when value.ValueKind == JsonValueKind.Array:
                    to.WriteStartArray("products");
                    foreach (var item in value.EnumerateArray())
                    {
                        to.WriteStartObject();
                        WriteItem(to, item);
                        to.WriteEndObject();
                    }

                    to.WriteEndArray();
                    break;
                case GoogleContext.Ip or GoogleContext.UserAgent:
                    // They go into the context, where the address is hashed.
                    break;
                case "page_location":
                    Uri.TryCreate(parameters.FindText(name), UriKind.Absolute, out var page);
                    to.WriteString("path", page?.AbsolutePath);
                    break;
                case "transaction_id":
                    to.Copy("order_id", value);
                    break;
                case "value" when isOrder:
                    // This is the cost of the goods after discounts, without shipping and tax.
                    to.Copy("subtotal", value);
                    break;
                case "search_term":
                    to.Copy("query", value);
                    break;
                default:
                    to.Copy(name, value);
                    break;
            }
        }

        // Google specifies the affiliation for each item; older senders provide it for the purchase.
        if (isOrder && !parameters.Find("affiliation").IsFilled()
            && parameters.Find("items") is { ValueKind: JsonValueKind.Array } items)
        {
            var affiliations = items.EnumerateArray().Select(item => item.Find("affiliation"));
            to.Copy("affiliation", affiliations.FirstOrDefault(value => value.IsFilled()));
        }
    }

    /// <summary>Writes the fields of one item into the open object.</summary>
    public static void WriteItem(Utf8JsonWriter to, JsonElement item)
    {
        if (item.Find("item_id").ValueKind == JsonValueKind.Undefined)
        {
            // Google requires either an item id or an item name.
            to.Copy("product_id", item.Find("item_name"));
        }

        foreach (var (name, value) in item.Entries().Where(field => !_categories.Contains(field.Name)))
        {
            to.Copy(_itemFields.GetValueOrDefault(name, name), value);
        }

        var levels = _categories.Select(name => item.FindText(name)).Where(level => !string.IsNullOrEmpty(level))
            .ToArray();
        if (levels.Length > 0)
        {
            to.WriteString("category", string.Join(" / ", levels));
        }
    }
}
