using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Events;

/// <summary>Writes the free-form properties of a custom event.</summary>
public static class CustomProperties
{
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

        foreach (var member in properties.EnumerateObject().Where(member => !IsMapped(row, member.Name)))
        {
            member.WriteTo(to);
        }
    }

    // A mapped field is written under this name and takes precedence.
    private static bool IsMapped(Record row, string name) => name switch
    {
        "product_id" => row[Targets.Product],
        "recommendation_id" => row["recommendation"],
        "currency" => row[Targets.Price],
        "category" or "query" or "path" or "quantity" or "price" or "rating" or "position" => row[name],
        _ => null,
    } is not null;
}
