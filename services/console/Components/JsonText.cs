using System.Text.Encodings.Web;
using System.Text.Json;

namespace Ecom.Console.Components;

/// <summary>Formats an event or a message for the operator who has to repair it.</summary>
internal static class JsonText
{
    // The page escapes the text when it renders it.
    private static readonly JsonSerializerOptions _readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static string? Indent(JsonElement? json) => json is null ? null : JsonSerializer.Serialize(json, _readable);
}
