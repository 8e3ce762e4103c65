using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Products;

/// <summary>
/// Turns words and categories into hashes that ignore case, accents and the regular plurals of western European
/// languages. A query does not say which language it is in, so one set of rules serves them all.
/// </summary>
/// <remarks>The terms of descriptions are stored. After a change of the rules, they must be filled in again.</remarks>
internal static partial class Terms
{
    // A sentence in Chinese has about one term for each character.
    public const int MaxQueryTerms = 32;

    private const int MaxDescriptionLength = 5_000;
    private const int MaxDescriptionTerms = 100;
    private const int MinStem = 4;
    private const int MaxLevels = 6;

    private static readonly FrozenSet<string> _stopWords =
        ("an and by for in of on the to with das der die fur mit und von au avec de des du en et la le les pour con el "
            + "los para da di il per een het met van voor are at from is it its or our that this you your "
            + "的 和 一个 一件 一款 一些 这款 适合 可以 什么 没有 です ます から").Split(' ').ToFrozenSet();

    /// <summary>Returns the terms by which texts are compared.</summary>
    public static IEnumerable<uint> FromText(string? text) => Analyse(text, NGrams.Split);

    /// <summary>Returns the terms that find a text. They include those of queries shorter than an n-gram.</summary>
    public static IEnumerable<uint> ForIndex(string? text) =>
        Analyse(text, word => NGrams.SplitWithPrefixes(word).Concat(SplitModelName(word)));

    public static uint[] FromQuery(string query) =>
        [.. Analyse(query, NGrams.SplitQuery).Distinct().Take(MaxQueryTerms)];

    /// <summary>Returns the first distinct terms outside of markup, with a sign because PostgreSQL needs one.</summary>
    public static int[] FromDescription(string? text) =>
    [
        .. FromText(Markup().Replace(CleanText.Truncate(text ?? "", MaxDescriptionLength), " "))
            .Distinct().Take(MaxDescriptionTerms).Select(term => (int)term),
    ];

    /// <summary>Returns the same term for "Women / Dresses" and "women-dresses".</summary>
    public static uint FromCategory(string path) =>
        (uint)IdHash.Compute("/" + string.Join(' ', Split(path).Where(word => word != "and").Select(Stem)));

    /// <summary>Returns a term for each run of levels, because a page may name only a part of the path.</summary>
    public static IEnumerable<uint> FromLevels(string path)
    {
        var levels = path.Split('/', MaxLevels);
        return from first in Enumerable.Range(0, levels.Length)
               from count in Enumerable.Range(1, levels.Length - first)
               select FromCategory(string.Join(' ', levels, first, count));
    }

    private static IEnumerable<uint> Analyse(string? text, Func<string, IEnumerable<string>> splitRun) =>
        Split(text ?? "").SelectMany(splitRun).Where(word => word is not [< '\u0080'] && !_stopWords.Contains(word))
            .Select(word => (uint)IdHash.Compute(Stem(word)));

    // A search for "iPhone" must find "iPhone15".
    private static string[] SplitModelName(string word) =>
        word.AsSpan().IndexOfAnyInRange('0', '9') >= MinStem ? DigitBoundary().Split(word) : [];

    private static List<string> Split(string text)
    {
        // Folding separates kana from their voicing marks, and cleaning joins them again.
        var (folded, words) = (CleanText.Clean(CleanText.Fold(NGrams.WidenKatakana(text))) ?? "", new List<string>());
        foreach (var match in Word().EnumerateMatches(folded))
        {
            words.Add(folded.Substring(match.Index, match.Length));
        }

        return words;
    }

    private static string Stem(string word)
    {
        var stem = word is [_, _, .., not 's', 's'] or [_, _, .., 'u', 'x'] ? word[..^1] : word;
        stem = stem switch
        {
            [_, _, .., 'e', 'n'] when stem.Length > MinStem => stem[..^1],
            [.., 'e', 'r'] when stem.Length >= MinStem + 2 => stem[..^1],
            [.., 'e', 'l', 'n'] => stem[..^1],
            [.., 'y'] => stem[..^1] + "i",
            _ => stem,
        };
        while ((stem.Length > MinStem && stem[^1] is 'a' or 'e' or 'i' or 'o')
            || stem is [_, _, 's' or 'x', 'e'])
        {
            stem = stem[..^1];
        }

        // The plurals of "scarf" and "Glas" must end like their singulars.
        return stem switch
        {
            [.., 'v'] => stem[..^1] + "f",
            [_, _, .., not 's', 's'] => stem[..^1],
            _ => stem,
        };
    }

    // In a text without spaces, a change of script is the only visible boundary.
    [GeneratedRegex(
        $@"[{NGrams.Han}]+|[{NGrams.Hiragana}]+|[{NGrams.Katakana}]+|[{NGrams.SoutheastAsian}]+|"
            + $@"[\p{{L}}\p{{M}}\p{{N}}-[{NGrams.Han}{NGrams.Hiragana}{NGrams.Katakana}{NGrams.SoutheastAsian}]]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?<=\D)(?=\d)|(?<=\d)(?=\D)")]
    private static partial Regex DigitBoundary();

    [GeneratedRegex(@"</?[a-zA-Z][^<>]*>|&#?[a-zA-Z0-9]{2,8};|https?://[!-;=?-~]+")]
    private static partial Regex Markup();
}
