using System.Text.Json;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Privacy;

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
    private const int Most = 50;
    private const int DeepestName = 3;

    private static readonly string[] _productIds = ["product_id", "sku"];

    /// <summary>Returns the properties, and reports those that are not stored as ignored.</summary>
    public Dictionary<string, string> Read(Fields fields)
    {
        var kept = new Dictionary<string, string>(StringComparer.Ordinal);
        var left = new List<string>();
        foreach (var name in fields.Names())
        {
            Add(name, fields.Value(name), depth: 1, kept, left);
        }

        foreach (var name in left.Take(Most))
        {
            fields.Describing.Fail(
                Reasons.PropertyNotKept, name, $"at most {Most} texts, numbers, true or false, with names of at most "
                    + $"{CleanText.LongestId} characters, and nothing personal such as a name or an address");
        }

        return kept;
    }

    private void Add(string name, JsonElement value, int depth, Dictionary<string, string> kept, List<string> left)
    {
        // A sender may have flattened its objects: "address.line1" is as personal as "address".
        var parts = name.Split('.');
        var own = parts[^1];
        if (parts.SkipLast(1).Any(PersonalValues.IsPersonal))
        {
            left.Add(name);
        }
        else if (value.ValueKind == JsonValueKind.Object && depth < DeepestName && !PersonalValues.IsPersonal(own))
        {
            var inside = new Fields(value, name, new Fault());
            foreach (var inner in inside.Names())
            {
                Add($"{name}.{inner}", inside.Value(inner), depth + 1, kept, left);
            }
        }
        else if (kept.Count < Most && name.Length <= CleanText.LongestId && CleanText.Clean(name) is { } clean
            && TextOf(own, value) is { } text)
        {
            kept[clean] = CleanText.Cut(text, CleanText.LongestDescription);
        }
        else
        {
            left.Add(name);
        }
    }

    private string? TextOf(string name, JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.Array && !PersonalValues.IsPersonal(name))
        {
            return string.Join(", ", value.EnumerateArray().Select(item => ItemOf(name, item)).OfType<string>())
                is { Length: > 0 } list ? list : null;
        }

        // A Boolean such as "email": true is not personal data.
        return Fields.TextIn(value) is not { } text ? null
            : value.ValueKind is JsonValueKind.True or JsonValueKind.False ? text
            : PersonalValues.IsHashed(name, text, personal, out var hashed) ? hashed?.Hash
            : PersonalValues.IsPersonal(name) ? null
            : PersonalValues.Masked(WithoutQuery(text), personal);
    }

    // A product is represented by its id, and any other object by its values, such as "price:desc".
    private string? ItemOf(string name, JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return item.ValueKind == JsonValueKind.Array ? null : TextOf(name, item);
        }

        var fields = new Fields(item, name, new Fault());
        return Array.Find(_productIds, id => !fields.Lacks(id)) is { } id
            ? Fields.TextIn(fields.Value(id))
            : string.Join(':', fields.Names()
                .Where(inner => fields.Value(inner).ValueKind is not (JsonValueKind.Object or JsonValueKind.Array))
                .Select(inner => TextOf(inner, fields.Value(inner))).OfType<string>());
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
