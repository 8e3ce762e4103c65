using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Ecom.Shops.Cleaning;

namespace Ecom.Hosting.Http;

/// <summary>Keeps error messages short when they quote what the client sent.</summary>
public static partial class ErrorText
{
    private const int MaxLength = 1_500;

    /// <summary>Truncates words that are far longer than any id, and then the message itself.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static string? Shorten(string? text) => text is null
        ? null
        : Truncate(LongWord().Replace(text, word => Truncate(word.Value, CleanText.MaxIdLength)), MaxLength);

    private static string Truncate(string text, int length) =>
        text.Length <= length ? text : $"{CleanText.Truncate(text, length)}…";

    [GeneratedRegex(@"(?<!\S)\S{300,}")]
    private static partial Regex LongWord();
}
