using System.Text.Json;

namespace Ecom.Ingestion.Formats;

/// <summary>
/// Translates the user properties, user data and consent of Google Analytics 4 to parts of an identify event.
/// </summary>
/// <remarks>
/// Values that are not in Google's format are passed on unchanged for the reader to report. So are Google's hashes:
/// Ecom hashes the plain value with a key, and hashing a hash would look like a change of the customer's e-mail
/// address.
/// </remarks>
internal static class GoogleUser
{
    private const string Properties = "user_properties";
    private const string Data = "user_data";
    private const string Consent = "consent";

    /// <summary>Returns whether a request has user properties, user data or consent.</summary>
    public static bool HasUserData(JsonElement request) =>
        request.Find(Properties).IsFilled() || request.Find(Data).IsFilled() || request.Find(Consent).IsFilled();

    /// <summary>Writes traits and consent into the open event.</summary>
    public static void Write(Utf8JsonWriter to, JsonElement request)
    {
        to.WriteStartObject("traits");
        foreach (var (name, property) in GetEntries(request, Properties))
        {
            var value = property.Find("value");
            to.Copy(name, value.ValueKind == JsonValueKind.Undefined ? property : value);
        }

        foreach (var (name, value) in GetEntries(request, Data))
        {
            WriteData(to, name, value);
        }

        to.WriteEndObject();
        if (request.Find(Consent).IsFilled())
        {
            to.Copy(Consent, request.Find(Consent));
        }
    }

    // Each value may be a list. A customer has only one of each, so further entries get a name that the reader reports
    // as ignored.
    private static void WriteData(Utf8JsonWriter to, string name, JsonElement value)
    {
        var trait = name switch
        {
            "email" or "email_address" => "email",
            "phone_number" => "phone",
            "address" => "address",
            _ => null,
        };
        if (trait is null || value.ValueKind != JsonValueKind.Array)
        {
            to.Copy(trait ?? name, value);
            return;
        }

        foreach (var (index, one) in value.EnumerateArray().Index())
        {
            to.Copy(index == 0 ? trait : $"{name}[{index}]", one);
        }
    }

    private static IEnumerable<(string Name, JsonElement Value)> GetEntries(JsonElement request, string name) =>
        request.Find(name) is { ValueKind: not JsonValueKind.Object } other && other.IsFilled()
            ? [(name, other)]
            : request.Find(name).Entries().Where(field => field.Value.IsFilled());
}
