using System.Text.Json;

namespace Ecom.Ingestion.Formats;

/// <summary>User properties and consent of a request of Google Analytics 4 → parts of an identify event.</summary>
/// <remarks>What has another form than Google's is passed on as it is, for the reader to name.</remarks>
internal static class GoogleUser
{
    private const string Properties = "user_properties";
    private const string Consent = "consent";

    /// <summary>Whether a request says anything of its customer or browser.</summary>
    public static bool IsDescribed(JsonElement request) =>
        IsFilled(request.Find(Properties)) || IsFilled(request.Find(Consent));

    /// <summary>Writes traits and consent into the open event.</summary>
    public static void Write(Utf8JsonWriter to, JsonElement request)
    {
        var properties = request.Find(Properties);
        to.WriteStartObject("traits");
        if (properties.ValueKind != JsonValueKind.Object && IsFilled(properties))
        {
            to.Copy(Properties, properties);
        }

        foreach (var (name, property) in properties.Entries())
        {
            var value = property.Find("value");
            to.Copy(name, value.ValueKind == JsonValueKind.Undefined ? property : value);
        }

        to.WriteEndObject();
        if (IsFilled(request.Find(Consent)))
        {
            to.Copy(Consent, request.Find(Consent));
        }
    }

    // PHP writes an empty object as [].
    private static bool IsFilled(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Undefined or JsonValueKind.Null => false,
        JsonValueKind.Object => value.EnumerateObject().Any(),
        JsonValueKind.Array => value.GetArrayLength() > 0,
        _ => true,
    };
}
