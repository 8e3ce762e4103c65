using System.Text.Json;

namespace Ecom.Ingestion.Formats;

/// <summary>User properties and consent of a request of Google Analytics 4 → traits in Segment's format.</summary>
internal static class GoogleUser
{
    private const string Properties = "user_properties";
    private const string Consent = "consent";

    /// <summary>Whether a request says anything of a known customer.</summary>
    public static bool IsDescribed(JsonElement request) =>
        request.FindText("user_id") is { Length: > 0 }
        && (request.Find(Properties).Entries().Any() || request.Find(Consent).Entries().Any());

    /// <summary>Writes the traits into the open object.</summary>
    public static void WriteTraits(Utf8JsonWriter to, JsonElement request)
    {
        foreach (var (name, property) in request.Find(Properties).Entries())
        {
            to.Copy(name, property.ValueKind == JsonValueKind.Object ? property.Find("value") : property);
        }

        to.WriteStartArray("consents");
        foreach (var (purpose, said) in request.Find(Consent).Entries())
        {
            to.WriteStartObject();
            to.WriteString("purpose", purpose);
            to.WriteBoolean("granted", IsGranted(said));
            to.WriteEndObject();
        }

        to.WriteEndArray();
    }

    // Servers write it in capitals, Google's tag in small letters.
    private static bool IsGranted(JsonElement said) =>
        said.ValueKind == JsonValueKind.String && (said.ValueEquals("GRANTED") || said.ValueEquals("granted"));
}
