using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace Ecom.Ingestion.Formats;

/// <summary>
/// Makes events of parts of others. Values are passed on as they came: invalid text is for the reader to find.
/// </summary>
internal static class RawJson
{
    private const int LongestShared = 1_000;

    public static ReadOnlyMemory<byte> Write(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            write(writer);
        }

        return buffer.WrittenMemory;
    }

    /// <summary>The value under a name; undefined if there is none, or no object.</summary>
    public static JsonElement Find(this JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    /// <summary>The value under a name, to be written into each of many events.</summary>
    /// <exception cref="JsonException">It is too long for that.</exception>
    public static JsonElement Shared(this JsonElement parent, string name) =>
        parent.Find(name) is var value && value.ValueKind != JsonValueKind.Undefined
        && JsonMarshal.GetRawUtf8Value(value).Length > LongestShared
            ? throw new JsonException($"\"{name}\" is longer than {LongestShared} bytes.")
            : value;

    /// <summary>The value if it says anything, else the other one.</summary>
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

    /// <summary>A text under a name; null if it is none that can be read.</summary>
    public static string? FindText(this JsonElement parent, string name)
    {
        var value = parent.Find(name);
        try
        {
            return value.ValueKind switch
            {
                JsonValueKind.String => value.GetString(),
                JsonValueKind.Number => value.GetRawText(),
                _ => null,
            };
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Names and values of an object, without names that are not valid text; else nothing.</summary>
    public static IEnumerable<(string Name, JsonElement Value)> Entries(this JsonElement parent)
    {
        if (parent.ValueKind != JsonValueKind.Object)
        {
            yield break;
        }

        foreach (var property in parent.EnumerateObject())
        {
            if (NameOf(property) is { } name)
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

    private static string? NameOf(JsonProperty property)
    {
        try
        {
            return property.Name;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
