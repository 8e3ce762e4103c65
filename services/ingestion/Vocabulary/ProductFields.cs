using System.Text.Json;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// The fields of a product that have rules of their own; one that breaks them sets the product's fault.
/// </summary>
internal static class ProductFields
{
    private const int MostAttributes = 50;
    private const string ListSeparator = ", ";

    // What names a product or its change, and changes nothing of it.
    private static readonly string[] _naming = ["product_id", "sku", "currency", "changed_at", "backfill", "merge"];

    /// <summary>The id that the address states, else the one in the product.</summary>
    public static string Id(Fields fields, string? productId)
    {
        var statedId = fields.Id("product_id") ?? fields.Id("sku");
        if (productId is not null && statedId is not null && statedId != productId)
        {
            fields.Fail(Reasons.OutOfRange, "product_id", "differs from the address");
        }

        if (productId is not null && Placeholders.Contains(productId))
        {
            fields.Fail(Reasons.PlaceholderId, "product_id", Reasons.PlaceholderDetail);
        }

        return productId ?? statedId ?? ProductIds.Read(fields);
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

    /// <summary>From when and until when it is sold.</summary>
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
    /// With a name the whole product is replaced; without, or to be merged, only what is stated changes.
    /// </summary>
    public static HashSet<string>? Stated(Fields fields, string? name, bool isMerged)
    {
        if (name is not null && !isMerged)
        {
            return null;
        }

        var stated = fields.Names(withNulls: isMerged).Except(_naming).ToHashSet(StringComparer.Ordinal);
        if (name is null)
        {
            stated.Remove("name");
        }

        if (stated.Count == 0 && !isMerged)
        {
            fields.Fail(Reasons.NameMissing, "name");
        }

        return stated;
    }

    /// <summary>Units in stock; null if unknown.</summary>
    public static int? Stock(Fields fields)
    {
        var stock = fields.Whole("stock");
        if (stock is < 0)
        {
            fields.Fail(Reasons.OutOfRange, "stock", "0 or more; leave it out if it is unknown");
        }

        return stock;
    }

    /// <summary>The shop's own attributes; null if there are none.</summary>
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
            // A colon stands between name and value where somebody asks for them.
            if (name.Length is 0 or > CleanText.LongestId || name.Contains(':') || attributes.Count == MostAttributes)
            {
                fields.Fail(
                    Reasons.OutOfRange,
                    "attributes",
                    $"at most {MostAttributes}, names of 1 to {CleanText.LongestId} characters without colon");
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

    // A product in several sizes has them all: "S, M".
    private static string? List(Fields values, string name)
    {
        var items = values.Value(name).EnumerateArray().Select(Fields.TextIn).ToArray();
        if (items.Contains(null))
        {
            values.Fail(Reasons.NotText, name, "a list holds texts and numbers");
        }

        var list = string.Join(ListSeparator, items);
        if (list.Length > CleanText.LongestDescription)
        {
            values.Fail(Reasons.OutOfRange, name, $"at most {CleanText.LongestDescription} characters together");
        }

        return list.Length == 0 ? null : list;
    }
}
