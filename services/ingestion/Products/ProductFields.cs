using System.Text.Json;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops.Cleaning;

namespace Ecom.Ingestion.Products;

/// <summary>
/// Reads the product fields that have their own validation rules. An invalid one rejects the product.
/// </summary>
internal static class ProductFields
{
    private const int MaxAttributes = 50;
    private const string ListSeparator = ", ";

    // The fields that identify the product or describe the update without changing the product.
    private static readonly string[] _metadataFields = ["product_id", "sku", "currency", "changed_at", "backfill", "merge"];

    /// <summary>Returns the id from the URL, or else the one in the product.</summary>
    public static string Id(Fields fields, string? productId)
    {
        var bodyId = fields.Id("product_id") ?? fields.Id("sku");
        if (productId is not null && bodyId is not null && bodyId != productId)
        {
            fields.Fail(Reasons.OutOfRange, "product_id", "differs from the URL");
        }

        if (productId is not null && Placeholders.Contains(productId))
        {
            fields.Fail(Reasons.PlaceholderId, "product_id", Reasons.PlaceholderDetail);
        }

        return productId ?? bodyId ?? ProductIds.Read(fields);
    }

    /// <summary>When the product changed.</summary>
    public static DateTimeOffset ChangedAt(Fields fields, DateTimeOffset receivedAt, bool backfill)
    {
        var (changedAt, reason) = EventClock.Resolve(fields.Time("changed_at"), null, receivedAt, backfill);
        if (reason is not null)
        {
            fields.Fail(reason, "changed_at");
            changedAt = receivedAt;
        }

        return changedAt;
    }

    /// <summary>Reads the start and end of the product's availability.</summary>
    public static (DateTimeOffset? From, DateTimeOffset? Until) Availability(Fields fields)
    {
        var (from, until) = (fields.Time("available_from"), fields.Time("available_until"));
        if (until <= from)
        {
            fields.Fail(Reasons.OutOfRange, "available_until", "must be after available_from");
        }

        return (from, until);
    }

    /// <summary>
    /// Returns the fields of a partial update, which has no name or requests a merge. Returns null if the entire
    /// product is replaced.
    /// </summary>
    public static HashSet<string>? ProvidedFields(Fields fields, string? name, bool isMerged)
    {
        if (name is not null && !isMerged)
        {
            return null;
        }

        var provided = fields.Names(withNulls: isMerged).Except(_metadataFields).ToHashSet(StringComparer.Ordinal);
        if (name is null)
        {
            provided.Remove("name");
        }

        if (provided.Count == 0 && !isMerged)
        {
            fields.Fail(Reasons.NameMissing, "name");
        }

        return provided;
    }

    /// <summary>Units in stock; null if unknown.</summary>
    public static int? Stock(Fields fields)
    {
        var stock = fields.Integer("stock");
        if (stock is < 0)
        {
            fields.Fail(Reasons.OutOfRange, "stock", "0 or more; leave it out if it is unknown");
        }

        return stock;
    }

    /// <summary>Reads the shop's custom attributes. Returns null if there are none.</summary>
    public static Dictionary<string, string>? Attributes(JsonElement json, Fields fields)
    {
        var values = fields.Object("attributes");
        if (!fields.IsObject("attributes"))
        {
            return null;
        }

        var attributes = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in json.GetProperty("attributes").EnumerateObject().Select(member => member.Name).Distinct())
        {
            // Attribute filters separate name and value with a colon.
            if (name.Length is 0 or > CleanText.MaxIdLength || name.Contains(':') || attributes.Count == MaxAttributes)
            {
                fields.Fail(
                    Reasons.OutOfRange,
                    "attributes",
                    $"at most {MaxAttributes}, names of 1 to {CleanText.MaxIdLength} characters without colon");
                return null;
            }

            var value = values.Value(name).ValueKind == JsonValueKind.Array
                ? List(values, name)
                : values.ShortText(name);
            if (value is not null)
            {
                attributes[name] = value;
            }
        }

        return attributes.Count == 0 ? null : attributes;
    }

    // A list, such as a product's sizes, is joined into one text: "S, M".
    private static string? List(Fields values, string name)
    {
        var items = values.Value(name).EnumerateArray().Select(Fields.ToText).ToArray();
        if (items.Contains(null))
        {
            values.Fail(Reasons.NotText, name, "a list holds texts and numbers");
        }

        var list = string.Join(ListSeparator, items);
        if (list.Length > CleanText.MaxDescriptionLength)
        {
            values.Fail(Reasons.OutOfRange, name, $"at most {CleanText.MaxDescriptionLength} characters together");
        }

        return list.Length == 0 ? null : list;
    }
}
