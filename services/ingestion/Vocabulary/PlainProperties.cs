using System.Text.Json;
using Ecom.Ingestion.Envelopes;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Vocabulary;

/// <summary>
/// Reads an event's additional properties as a bounded set of named texts without plain-text personal data.
/// </summary>
/// <remarks>
/// Numbers and Booleans become text. A nested object gives one entry per field, such as "plan.name". A list gives one
/// text, which holds the product ids if it is a list of products.
/// </remarks>
internal sealed class PlainProperties(PersonalData personal)
{
    private const int MaxCount = 50;
    private const int MaxDepth = 3;

    private static readonly string[] _productIds = ["product_id", "sku"];

    /// <summary>Returns the properties, and reports those that are not stored as ignored.</summary>
    public Dictionary<string, string> Read(Fields fields)
    {
        var kept = new Dictionary<string, string>(StringComparer.Ordinal);
        var dropped = new List<string>();
        foreach (var name in fields.Names())
        {
            Add(name, fields.Value(name), depth: 1, kept, dropped);
        }

        foreach (var name in dropped.Take(MaxCount))
        {
            fields.Lenient.Fail(
                Reasons.PropertyNotKept, name, $"at most {MaxCount} texts, numbers, true or false, with names of at most "
                    + $"{CleanText.MaxIdLength} characters, and nothing personal such as a name or an address");
        }

        return kept;
    }

    private void Add(string name, JsonElement value, int depth, Dictionary<string, string> kept, List<string> dropped)
    {
        // A sender may have flattened its objects: "address.line1" is as personal as "address".
        var parts = name.Split('.');
        var leaf = parts[^1];
        if (parts.SkipLast(1).Any(PersonalValues.IsPersonal))
        {
            dropped.Add(name);
        }
        else if (value.ValueKind == JsonValueKind.Object && depth < MaxDepth && !PersonalValues.IsPersonal(leaf))
        {
            var inside = new Fields(value, name, new EventErrors());
            foreach (var inner in inside.Names())
            {
                Add($"{name}.{inner}", inside.Value(inner), depth + 1, kept, dropped);
            }
        }
        else if (kept.Count < MaxCount && name.Length <= CleanText.MaxIdLength && CleanText.Clean(name) is { } clean
            && FormatValue(leaf, value) is { } text)
        {
            kept[clean] = CleanText.Truncate(text, CleanText.MaxDescriptionLength);
        }
        else
        {
            dropped.Add(name);
        }
    }

    private string? FormatValue(string name, JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.Array && !PersonalValues.IsPersonal(name))
        {
            return string.Join(", ", value.EnumerateArray().Select(item => FormatItem(name, item)).OfType<string>())
                is { Length: > 0 } list ? list : null;
        }

        // A Boolean such as "email": true is not personal data.
        return Fields.ToText(value) is not { } text ? null
            : value.ValueKind is JsonValueKind.True or JsonValueKind.False ? text
            : PersonalValues.IsHashed(name, text, personal, out var hashed) ? hashed?.Hash
            : PersonalValues.IsPersonal(name) ? null
            : PersonalValues.Masked(WithoutQuery(text), personal);
    }

    // A product is represented by its id, and any other object by its values, such as "price:desc".
    private string? FormatItem(string name, JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return item.ValueKind == JsonValueKind.Array ? null : FormatValue(name, item);
        }

        var fields = new Fields(item, name, new EventErrors());
        return Array.Find(_productIds, id => !fields.IsMissing(id)) is { } id
            ? Fields.ToText(fields.Value(id))
            : string.Join(':', fields.Names()
                .Where(inner => fields.Value(inner).ValueKind is not (JsonValueKind.Object or JsonValueKind.Array))
                .Select(inner => FormatValue(inner, fields.Value(inner))).OfType<string>());
    }

    // Links in e-mails carry addresses and tokens in their query string.
    private static string WithoutQuery(string text)
    {
        var end = text.StartsWith("http", StringComparison.OrdinalIgnoreCase)
            ? text.AsSpan().IndexOfAny('?', '#')
            : -1;
        return end < 0 ? text : text[..end];
    }
}
