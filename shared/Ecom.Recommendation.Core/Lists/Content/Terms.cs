using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Ecom.Recommendation.Products;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Lists.Content;

/// <summary>
/// Turns words and categories into hashes that ignore case, accents and the regular plurals of western European
/// languages. A query does not say which language it is in, so one set of rules serves them all.
/// </summary>
internal static partial class Terms
{
    public const int MaxQueryTerms = 6;

    private const int MinStem = 4;
    private const int MaxLevels = 6;

    private static readonly FrozenSet<string> _stopWords =
        ("an and by for in of on the to with das der die fur mit und von au avec de des du en et la le les pour con el "
            + "los para da di il per een het met van voor").Split(' ').ToFrozenSet();

    public static IEnumerable<uint> FromText(string? text) =>
        Split(text ?? "").Where(word => word is not [< '\u0080'] && !_stopWords.Contains(word))
            .Select(word => (uint)IdHash.Compute(Stem(word)));

    public static uint[] FromQuery(string query) => [.. FromText(query).Distinct().Take(MaxQueryTerms)];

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

    private static List<string> Split(string text)
    {
        var (folded, words) = (CleanText.Fold(text), new List<string>());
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

    // Chinese and Japanese have no spaces, so each ideograph is a word.
    [GeneratedRegex(@"\p{IsCJKUnifiedIdeographs}|[\p{L}\p{M}\p{N}-[\p{IsCJKUnifiedIdeographs}]]+")]
    private static partial Regex Word();
}
