using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Ecom.Import.Tables;

/// <summary>
/// Programs that shorten a text may cut an emoji in two. JSON can hold the half that is left, but .NET refuses to read
/// it: it becomes the replacement character.
/// </summary>
public static partial class WholeLetters
{
    public static string OfJson(string json) =>
        Escapes().Replace(json, escape => escape.Groups["half"].Success ? "\ufffd" : escape.Value);

    public static JsonElement Of(JsonElement item) =>
        item.ValueKind != JsonValueKind.Undefined && JsonMarshal.GetRawUtf8Value(item) is var raw
        && (raw.IndexOf(@"\ud"u8) >= 0 || raw.IndexOf(@"\uD"u8) >= 0)
            ? JsonElement.Parse(OfJson(item.GetRawText()))
            : item;

    // An escaped backslash, a whole pair, or half of one.
    [GeneratedRegex(@"\\\\|\\ud[89ab]..\\ud[c-f]..|(?<half>\\ud[89a-f]..)", RegexOptions.IgnoreCase)]
    private static partial Regex Escapes();
}
