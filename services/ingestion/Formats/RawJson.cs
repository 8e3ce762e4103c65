using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using Ecom.Ingestion.Envelopes;

namespace Ecom.Ingestion.Formats;

/// <summary>
/// Builds event JSON from parts of other JSON. Values are copied as raw bytes, and the event reader reports invalid
/// text.
/// </summary>
internal static class RawJson
{
    private const int MaxSharedBytes = 1_000;

    public static ReadOnlyMemory<byte> Write(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            write(writer);
        }

        return buffer.WrittenMemory;
    }

    /// <summary>Returns a field's value, or undefined if it is absent or the parent is not an object.</summary>
    public static JsonElement Find(this JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    /// <summary>Returns a field's value that will be copied into many events.</summary>
    /// <exception cref="JsonException">The value is too long to be copied into each event.</exception>
    public static JsonElement Shared(this JsonElement parent, string name) =>
        parent.Find(name) is var value && value.ValueKind != JsonValueKind.Undefined
        && JsonMarshal.GetRawUtf8Value(value).Length > MaxSharedBytes
            ? throw new JsonException($"\"{name}\" is longer than {MaxSharedBytes} bytes.")
            : value;

    /// <summary>Returns the value unless it is empty, and otherwise the other value.</summary>
    public static JsonElement Or(this JsonElement value, JsonElement other) => value.IsFilled() ? value : other;

    /// <summary>False if it is absent, null or empty. PHP writes an empty object as [].</summary>
    public static bool IsFilled(this JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Undefined or JsonValueKind.Null => false,
        JsonValueKind.String => JsonMarshal.GetRawUtf8Value(value).Length > "\"\"".Length,
        JsonValueKind.Object => value.EnumerateObject().Any(),
        JsonValueKind.Array => value.GetArrayLength() > 0,
        _ => true,
    };

    /// <summary>Returns a field as text, or null if it is not a readable string or number.</summary>
    public static string? FindText(this JsonElement parent, string name) => parent.Find(name) switch
    {
        { ValueKind: JsonValueKind.String } text => Fields.ReadString(text),
        { ValueKind: JsonValueKind.Number } number => number.GetRawText(),
        _ => null,
    };

    /// <summary>
    /// Enumerates an object's fields, skipping names that are not valid text. Other values have no fields.
    /// </summary>
    public static IEnumerable<(string Name, JsonElement Value)> Entries(this JsonElement parent)
    {
        if (parent.ValueKind != JsonValueKind.Object)
        {
            yield break;
        }

        foreach (var property in parent.EnumerateObject())
        {
            if (Fields.ReadName(property) is { } name)
            {
                yield return (name, property.Value);
            }
        }
    }

    /// <summary>Writes the value under a name if there is one.</summary>
    public static void Copy(this Utf8JsonWriter to, string name, JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.Undefined)
        {
            to.WritePropertyName(name);
            to.WriteRawValue(JsonMarshal.GetRawUtf8Value(value), skipInputValidation: true);
        }
    }
}
