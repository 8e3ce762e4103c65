using System.Text.RegularExpressions;

namespace Ecom.Shops.Cleaning;

/// <summary>
/// The search of every list, for texts that are not in a database. It ignores case, accents, width and word order, as
/// the SQL functions <c>search_form</c> and <c>search_patterns</c> do.
/// </summary>
public static partial class SearchWords
{
    // The usual forms of U+FF61 to U+FF9F.
    private const string Katakana = "。「」、・ヲァィゥェォャュョッーアイウエオカキクケコサシスセソタチツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワン\u3099\u309a";

    /// <summary>Returns whether a text has every word of a search. An empty search matches every text.</summary>
    public static bool Match(string text, string? search)
    {
        var form = Normalize(text);
        return Split(search ?? "").All(word => form.Contains(word, StringComparison.Ordinal));
    }

    /// <summary>Returns the normalized words. Chinese has no spaces, so each of its characters is a word.</summary>
    public static IEnumerable<string> Split(string text) => Word().Matches(Normalize(text)).Select(word => word.Value);

    private static string Normalize(string text) => ComposedText.Compose(string.Concat(
        ComposedText.RemoveAccents(text.ToLowerInvariant()).Select(letter => letter switch
        {
            >= '\uff61' and <= '\uff9f' => Katakana[letter - '\uff61'],
            'ς' => 'σ',
            '’' => '\'',
            _ => letter,
        })));

    [GeneratedRegex(@"[\u3400-\u9fff]|[^\s\u3400-\u9fff]+")]
    private static partial Regex Word();
}
