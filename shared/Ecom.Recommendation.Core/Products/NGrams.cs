using System.Text.RegularExpressions;

namespace Ecom.Recommendation.Products;

/// <summary>
/// Splits a run of a script without spaces into overlapping pieces of about the length of a short word. This needs no
/// dictionary, so it works for brands and new words too. A word in any other script stays whole.
/// </summary>
internal static partial class NGrams
{
    public const string Han = @"\u3005\u3400-\u4DBF\u4E00-\u9FFF";
    public const string Hiragana = @"\u3041-\u3096";
    public const string Katakana = @"\u30A1-\u30FA\u30FC";

    /// <summary>The letters of Thai, Lao, Burmese and Khmer.</summary>
    public const string SoutheastAsian = @"\u0E01-\u0E3A\u0E40-\u0E4E\u0E81-\u0ECD\u1000-\u103F\u1780-\u17D3";

    private const char FirstHalfWidth = '\uFF66';
    private const char LastHalfWidth = '\uFF9F';
    private const string FullWidth =
        "ヲァィゥェォャュョッーアイウエオカキクケコサシスセソタチ"
        + "ツテトナニヌネノハヒフヘホマミムメモヤユヨラリルレロワン\u3099\u309A";

    // These nouns lose the suffix 子 in compounds: a 连衣裙 is a 裙子.
    private const string SuffixedNouns = "裙裤褲鞋靴袜襪帽杯盘盤勺筷桌椅凳柜櫃被毯垫墊箱盒袋瓶镜鏡梳刷";

    public static IEnumerable<string> Split(string run) => Split(run, withPrefixes: false);

    public static IEnumerable<string> SplitWithPrefixes(string run) => Split(run, withPrefixes: true);

    /// <summary>Also returns the one-character noun in a Chinese word, where names usually have only that.</summary>
    public static IEnumerable<string> SplitQuery(string run) => Split(run).SelectMany<string, string>(gram =>
        gram switch
        {
            [var noun, '子'] when SuffixedNouns.Contains(noun) => [gram[..1]],
            "茶叶" or "茶葉" or "酒水" or "书籍" or "書籍" or "灯具" or "燈具" or "包包" => [gram[..1]],
            [_, '裙' or '裤' or '褲' or '鞋' or '靴' or '袜' or '襪'] => [gram, gram[1..]],
            _ => [gram],
        });

    public static string WidenKatakana(string text) => text.AsSpan().ContainsAnyInRange(FirstHalfWidth, LastHalfWidth)
        ? string.Concat(text.Select(one =>
            one is >= FirstHalfWidth and <= LastHalfWidth ? FullWidth[one - FirstHalfWidth] : one))
        : text;

    private static List<string> Split(string run, bool withPrefixes)
    {
        if (GetLengths(run[0]) is not var (min, full))
        {
            return [run];
        }

        List<int> bounds = [0];
        foreach (var cluster in Cluster().EnumerateMatches(run))
        {
            bounds.Add(cluster.Index + cluster.Length);
        }

        var grams = new List<string>();
        for (var first = 0; first < bounds.Count; first++)
        {
            for (int end = first + 1, length = 0; end < bounds.Count && length < full; end++)
            {
                length = bounds[end] - bounds[first];
                if (length >= full || (length >= min && (withPrefixes || length == run.Length)))
                {
                    grams.Add(run.Substring(bounds[first], length));
                }
            }
        }

        return grams;
    }

    // The lengths of the shortest word and of an n-gram. Letters that stand for sounds say less than ideographs.
    private static (int Min, int Full)? GetLengths(char letter) => letter switch
    {
        '\u3005' or (>= '\u3400' and <= '\u9FFF') => (1, 2),
        >= '\u3041' and <= '\u3096' => (2, 3),
        (>= '\u30A1' and <= '\u30FC') or (>= '\u0E01' and <= '\u0ECD') => (2, 4),
        (>= '\u1000' and <= '\u103F') or (>= '\u1780' and <= '\u17D3') => (2, 4),
        _ => null,
    };

    // A letter with its marks, and with the vowels that Thai and Lao write before and after it.
    [GeneratedRegex(@"[\u0E40-\u0E44\u0EC0-\u0EC4]?.[\p{M}\u0E30\u0E32\u0E33\u0EB0\u0EB2\u0EB3]*")]
    private static partial Regex Cluster();
}
