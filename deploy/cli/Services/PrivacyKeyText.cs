using System.Text;
using System.Text.Unicode;

namespace Ecom.Cli.Services;

/// <summary>Converts between <c>Privacy:HashKey</c> and the text in which instances and backups keep it.</summary>
internal static class PrivacyKeyText
{
    // A generated key is a text, but an operator's own may be any bytes.
    private const string Binary = "base64:";

    public static string ToHashKey(string text) => text.StartsWith(Binary, StringComparison.Ordinal)
        ? text[Binary.Length..]
        : Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    public static string FromHashKey(string hashKey) =>
        Convert.FromBase64String(hashKey) is var bytes && Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : Binary + hashKey;
}
