using System.Buffers;
using System.Text;
using System.Text.Json;
using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Envelopes;

/// <summary>What may be kept of an event that was refused: itself, with personal values sealed or masked.</summary>
/// <remarks>A sealed value reads as the clear one would when the event is replayed; a masked one is gone.</remarks>
internal static class Redaction
{
    public const string Mask = "***";

    private static readonly HashSet<string> _plainNames =
        new(StringComparer.OrdinalIgnoreCase) { "country", "createdAt", "created_at", "purpose", "granted", "at" };

    /// <summary>The event as JSON that holds no clear e-mail, phone, address, card or IP.</summary>
    /// <param name="root">The event, or a line of it.</param>
    /// <param name="personal">Seals values.</param>
    /// <param name="additions">What the request said in the event's place, added where the event lacks it.</param>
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

            // The parts of an address have names of any kind.
            var holdsPersonal = property.Name == "traits" || PersonalValues.IsPersonal(property.Name);
            Write(writer, property.Value, property.Name, inPersonal || holdsPersonal, personal);
        }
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
            // PostgreSQL takes no U+0000 in JSON; a text that holds one is kept without.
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
