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
/// <param name="personal">Seals values.</param>
/// <param name="seal">Returns what to store for a field's name and text, or null for the default.</param>
internal sealed class Redaction(PersonalData personal, Func<string, string, string?>? seal = null)
{
    public const string Mask = PersonalValues.Mask;

    private static readonly HashSet<string> _plainNames =
        new(StringComparer.OrdinalIgnoreCase) { "country", "createdAt", "created_at", "purpose", "granted", "at" };

    /// <summary>
    /// Returns the event's JSON without plain-text e-mail addresses, phone numbers, postal addresses, cards or IP
    /// addresses.
    /// </summary>
    /// <param name="root">The event, or a line of it.</param>
    /// <param name="additions">Values from the request, which are added if the event does not have them.</param>
    public string Redact(JsonElement root, params ReadOnlySpan<(string Name, string? Value)> additions)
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

                WriteProperties(writer, root, inPersonal: false);
                writer.WriteEndObject();
            }
            else
            {
                Write(writer, root, name: null, inPersonal: false);
            }
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private void Write(Utf8JsonWriter writer, JsonElement value, string? name, bool inPersonal)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                WriteProperties(writer, value, inPersonal);
                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in value.EnumerateArray())
                {
                    Write(writer, item, name, inPersonal);
                }

                writer.WriteEndArray();
                break;
            case JsonValueKind.String or JsonValueKind.Number when name is not null:
                WriteScalar(writer, value, name, inPersonal);
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private void WriteProperties(Utf8JsonWriter writer, JsonElement value, bool inPersonal)
    {
        foreach (var property in value.EnumerateObject())
        {
            writer.WritePropertyName(property.Name);

            // The parts of an address can have any name, so everything nested in it is personal.
            var holdsPersonal = property.Name == "traits" || PersonalValues.IsPersonal(property.Name);
            if (property is { Name: "fields", Value.ValueKind: JsonValueKind.Object } && !inPersonal)
            {
                new Redaction(personal).WriteFields(writer, property.Value);
            }
            else
            {
                Write(writer, property.Value, property.Name, inPersonal || holdsPersonal);
            }
        }
    }

    // The shop's own fields get the hashes that an accepted payment would have, so a replay gives the same values.
    private void WriteFields(Utf8JsonWriter writer, JsonElement fields)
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
            Write(writer, value, field.Name, field.Name == "traits" || PersonalValues.IsPersonal(field.Name));
        }

        writer.WriteEndObject();
    }

    private void WriteScalar(Utf8JsonWriter writer, JsonElement value, string name, bool inPersonal)
    {
        var text = value.ValueKind == JsonValueKind.String ? Fields.ReadString(value) : value.GetRawText();
        if (text is null)
        {
            writer.WriteStringValue(Mask);
            return;
        }

        var clean = CleanText.Clean(text);
        if (clean is not null && seal?.Invoke(name, clean) is { } token)
        {
            writer.WriteStringValue(token);
        }
        else if (PersonalValues.IsHashed(name, clean, personal, out var hashed))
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
}
