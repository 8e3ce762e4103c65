using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Events;

/// <summary>Writes the free-form properties of a custom event.</summary>
public static class CustomProperties
{
    // A mapped field is written under this name and takes precedence.
    private static readonly Dictionary<string, string> _fields = new(StringComparer.Ordinal)
    {
        ["product_id"] = Targets.Product,
        ["category"] = "category",
        ["query"] = "query",
        ["path"] = "path",
        ["recommendation_id"] = "recommendation",
        ["quantity"] = Targets.Quantity,
        ["price"] = Targets.Price,
        ["currency"] = Targets.Price,
        ["rating"] = "rating",
        ["position"] = "position",
    };

    /// <summary>Writes the members of the row's JSON properties object.</summary>
    public static void Write(Utf8JsonWriter to, Record row, RowErrors errors)
    {
        if (row[Targets.Properties] is not { } text)
        {
            return;
        }

        if (JsonFile.TryParse(Surrogates.RepairJson(text)) is not { ValueKind: JsonValueKind.Object } properties)
        {
            errors.Add(row, "the properties are not a JSON object");
            return;
        }

        foreach (var member in properties.EnumerateObject())
        {
            if (!_fields.TryGetValue(member.Name, out var field) || row[field] is null)
            {
                member.WriteTo(to);
            }
        }
    }
}
