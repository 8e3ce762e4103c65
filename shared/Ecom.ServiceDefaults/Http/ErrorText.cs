using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Ecom.ServiceDefaults.Cleaning;

namespace Ecom.ServiceDefaults.Http;

/// <summary>Keeps error messages short when they quote what the client sent.</summary>
public static partial class ErrorText
{
    private const int MaxLength = 1_500;

    /// <summary>Truncates words that are far longer than any id, and then the message itself.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static string? Shorten(string? text) => text is null
        ? null
        : Cut(LongWord().Replace(text, word => Cut(word.Value, CleanText.LongestId)), MaxLength);

    private static string Cut(string text, int length) =>
        text.Length <= length ? text : $"{CleanText.Cut(text, length)}…";

    [GeneratedRegex(@"(?<!\S)\S{300,}")]
    private static partial Regex LongWord();
}
