using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Ecom.Import.Tables;

/// <summary>
/// Replaces unpaired surrogates in JSON with U+FFFD. They occur when a program truncates text in the middle of an
/// emoji, and .NET cannot read them.
/// </summary>
public static partial class Surrogates
{
    public static string RepairJson(string json) =>
        Escapes().Replace(json, escape => escape.Groups["half"].Success ? "\ufffd" : escape.Value);

    public static JsonElement Repair(JsonElement item) =>
        item.ValueKind != JsonValueKind.Undefined && JsonMarshal.GetRawUtf8Value(item) is var raw
        && (raw.IndexOf(@"\ud"u8) >= 0 || raw.IndexOf(@"\uD"u8) >= 0)
            ? JsonElement.Parse(RepairJson(item.GetRawText()))
            : item;

    // Matches an escaped backslash, a surrogate pair or an unpaired surrogate.
    [GeneratedRegex(@"\\\\|\\ud[89ab]..\\ud[c-f]..|(?<half>\\ud[89a-f]..)", RegexOptions.IgnoreCase)]
    private static partial Regex Escapes();
}
