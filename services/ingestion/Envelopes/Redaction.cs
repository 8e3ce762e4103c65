using System.Buffers;
using System.Text;
using System.Text.Json;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;

namespace Ecom.Ingestion.Envelopes;

/// <summary>Prepares a rejected event for storage by sealing or masking its personal values.</summary>
/// <remarks>
/// When the event is replayed, a sealed value gives the same result as the original. A masked value is lost.
/// </remarks>
internal static class Redaction
{
    public const string Mask = PersonalValues.Mask;

    private static readonly HashSet<string> _plainNames =
        new(StringComparer.OrdinalIgnoreCase) { "country", "createdAt", "created_at", "purpose", "granted", "at" };

    /// <summary>
    /// Returns the event's JSON without plain-text e-mail addresses, phone numbers, postal addresses, cards or IP
    /// addresses.
    /// </summary>
    /// <param name="root">The event, or a line of it.</param>
    /// <param name="personal">Seals values.</param>
    /// <param name="additions">Values from the request, which are added if the event does not have them.</param>
    public static string Redact(
        JsonElement root, PersonalData personal, params ReadOnlySpan<(string Name, string? Value)> additions)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            if (root.ValueKind == JsonValueKind.Object)
            {
                writer.WriteStartObject();
                foreach (var (name, value) in additions)
                {
                    if (value is not null && !root.TryGetProperty(name, out _))
                    {
                        writer.WriteString(name, value);
                    }
                }

                WriteProperties(writer, root, inPersonal: false, personal);
                writer.WriteEndObject();
            }
            else
            {
                Write(writer, root, name: null, inPersonal: false, personal);
            }
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static void Write(
        Utf8JsonWriter writer, JsonElement value, string? name, bool inPersonal, PersonalData personal)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                WriteProperties(writer, value, inPersonal, personal);
                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in value.EnumerateArray())
                {
                    Write(writer, item, name, inPersonal, personal);
                }

                writer.WriteEndArray();
                break;
            case JsonValueKind.String or JsonValueKind.Number when name is not null:
                WriteScalar(writer, value, name, inPersonal, personal);
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private static void WriteProperties(
        Utf8JsonWriter writer, JsonElement value, bool inPersonal, PersonalData personal)
    {
        foreach (var property in value.EnumerateObject())
        {
            writer.WritePropertyName(property.Name);

            // The parts of an address can have any name, so everything nested in it is personal.
            var holdsPersonal = property.Name == "traits" || PersonalValues.IsPersonal(property.Name);
            if (property is { Name: "fields", Value.ValueKind: JsonValueKind.Object } && !inPersonal)
            {
                WriteFields(writer, property.Value, personal);
            }
            else
            {
                Write(writer, property.Value, property.Name, inPersonal || holdsPersonal, personal);
            }
        }
    }

    // The shop's own fields get the hashes that an accepted payment would have, so a replay gives the same values.
    private static void WriteFields(Utf8JsonWriter writer, JsonElement fields, PersonalData personal)
    {
        writer.WriteStartObject();
        foreach (var field in fields.EnumerateObject())
        {
            writer.WritePropertyName(field.Name);
            var value = Fields.ToText(field.Value) is { } text
                && !PersonalValues.IsHashed(field.Name, text, personal, out _)
                && PersonalValues.Hashed(text, personal) is var hashed && hashed != text
                    ? JsonSerializer.SerializeToElement(hashed)
                    : field.Value;
            Write(writer, value, field.Name, field.Name == "traits" || PersonalValues.IsPersonal(field.Name), personal);
        }

        writer.WriteEndObject();
    }

    private static void WriteScalar(
        Utf8JsonWriter writer, JsonElement value, string name, bool inPersonal, PersonalData personal)
    {
        var text = value.ValueKind == JsonValueKind.String ? Readable(value) : value.GetRawText();
        if (text is null)
        {
            writer.WriteStringValue(Mask);
            return;
        }

        if (PersonalValues.IsHashed(name, CleanText.Clean(text), personal, out var hashed))
        {
            writer.WriteStringValue(hashed is null ? Mask : personal.Seal(hashed));
        }
        else if (PersonalValues.IsPersonal(name) || (inPersonal && !_plainNames.Contains(name)))
        {
            writer.WriteStringValue(Mask);
        }
        else if (!name.EndsWith("id", StringComparison.OrdinalIgnoreCase)
            && PersonalValues.Masked(text, personal) is var masked && masked != text)
        {
            writer.WriteStringValue(masked);
        }
        else if (value.ValueKind == JsonValueKind.Number)
        {
            value.WriteTo(writer);
        }
        else
        {
            // PostgreSQL rejects U+0000 in JSON, so it is removed.
            writer.WriteStringValue(text.Replace("\0", "", StringComparison.Ordinal));
        }
    }

    private static string? Readable(JsonElement value)
    {
        try
        {
            return value.GetString();
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
