using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Ecom.ServiceDefaults.Cleaning;

/// <summary>
/// Text as every service may rely on it: trimmed, normal form C, nothing in it that only machines see.
/// </summary>
public static class CleanText
{
    /// <summary>Longest text that only describes (names, categories, queries); what is longer is cut.</summary>
    public const int LongestDescription = 500;

    /// <summary>Longest id, whatever it names.</summary>
    public const int LongestId = 100;

    // Blanks without width, marks of byte order and of direction, soft hyphens: two texts that look the same are the
    // same. What joins letters of some scripts, and emoji, is part of a text, but not at its ends.
    private const string Unseen =
        "\u00AD\u200B\u200E\u200F\u202A\u202B\u202C\u202D\u202E\u2060\u2066\u2067\u2068\u2069\uFEFF";

    private static readonly char[] _joiners = ['\u200C', '\u200D'];

    /// <summary>The clean text; null when nothing is left. Tabs and line breaks become spaces.</summary>
    public static string? Clean(string? text)
    {
        if (text is null)
        {
            return null;
        }

        var clean = ComposedText.Compose(HasUnseen(text) ? WithoutUnseen(text) : text).Trim();
        clean = clean.Trim(_joiners).Trim();
        return clean.Length == 0 ? null : clean;
    }

    /// <summary>
    /// An id that is asked for, as it was stored: clean. One that holds nothing stays as it is, and finds nothing.
    /// </summary>
    [return: NotNullIfNotNull(nameof(id))]
    public static string? ForLookup(string? id) => Clean(id) ?? id;

    /// <summary>A JSON number as text: 17850.0, as some languages write whole numbers, is 17850.</summary>
    public static string Number(JsonElement number)
    {
        var text = number.GetRawText();
        return text.AsSpan().ContainsAny('.', 'e', 'E') && number.TryGetDecimal(out var value)
            && value == decimal.Truncate(value)
            ? decimal.Truncate(value).ToString("0", CultureInfo.InvariantCulture)
            : text;
    }

    /// <summary>The text cut to <paramref name="longest"/> UTF-16 units, never through a surrogate pair.</summary>
    public static string Cut(string text, int longest)
    {
        if (text.Length <= longest)
        {
            return text;
        }

        var end = char.IsHighSurrogate(text[longest - 1]) ? longest - 1 : longest;
        return text[..end].TrimEnd();
    }

    private static bool IsUnseen(char character) =>
        char.IsControl(character) || (!char.IsAscii(character) && Unseen.Contains(character, StringComparison.Ordinal));

    private static bool HasUnseen(string text)
    {
        foreach (var character in text)
        {
            if (IsUnseen(character))
            {
                return true;
            }
        }

        return false;
    }

    private static string WithoutUnseen(string text)
    {
        var clean = new StringBuilder(text.Length);
        foreach (var character in text)
        {
            if (character is '\t' or '\n' or '\r')
            {
                clean.Append(' ');
            }
            else if (!IsUnseen(character))
            {
                clean.Append(character);
            }
        }

        return clean.ToString();
    }
}
