using System.Globalization;
using System.Text;
using Ecom.Shops.Tables;

namespace Ecom.Shops.Cleaning;

/// <summary>Applies Unicode normal form C, so that both encodings of "é" give the same product name and id.</summary>
/// <remarks>
/// Implemented here because <see cref="string.Normalize()"/> does nothing under invariant globalization. Without
/// invariant globalization, ids and hashes would depend on the machine's ICU: version 72 orders 10 marks and
/// lower-cases 27 letters differently, and U+FFFE throws. Follows Unicode Standard Annex 15: decompose, order by class,
/// compose.
/// </remarks>
internal static class ComposedText
{
    // Nothing below U+0300 composes or reorders with what precedes it.
    private const char FirstCombiningMark = '\u0300';

    private static readonly Dictionary<int, byte> _classes = [];
    private static readonly Dictionary<int, (int First, int Second)> _decompositions = [];
    private static readonly Dictionary<(int First, int Second), int> _composites = [];

    static ComposedText()
    {
        foreach (var line in EmbeddedTable.Lines(typeof(ComposedText).Assembly, "unicode-nfc.txt"))
        {
            var parts = line.Split(' ');
            switch (parts[0])
            {
                case "c":
                    for (var code = Hex(parts[1]); code <= Hex(parts[2]); code++)
                    {
                        _classes[code] = byte.Parse(parts[3], CultureInfo.InvariantCulture);
                    }

                    break;
                case "d":
                    _decompositions[Hex(parts[1])] = (Hex(parts[2]), parts.Length > 3 ? Hex(parts[3]) : 0);
                    break;
                default:
                    _composites[(Hex(parts[1]), Hex(parts[2]))] = Hex(parts[3]);
                    break;
            }
        }
    }

    /// <summary>Returns the text in normal form C. Lone surrogates become U+FFFD.</summary>
    public static string Compose(string text)
    {
        if (!text.AsSpan().ContainsAnyInRange(FirstCombiningMark, char.MaxValue))
        {
            return text;
        }

        var codes = new List<int>(text.Length + 8);
        foreach (var rune in text.EnumerateRunes())
        {
            Decompose(rune.Value, codes);
        }

        Order(codes);
        Combine(codes);
        var composed = new StringBuilder(codes.Count);
        foreach (var code in codes)
        {
            composed.Append(new Rune(code).ToString());
        }

        return composed.ToString();
    }

    /// <summary>Removes the accents from lower-case text, and spells letters such as ß and ø in ASCII.</summary>
    public static string RemoveAccents(string text)
    {
        if (Ascii.IsValid(text))
        {
            return text;
        }

        var codes = new List<int>(text.Length + 8);
        foreach (var rune in text.EnumerateRunes())
        {
            Decompose(rune.Value, codes);
        }

        return string.Concat(codes.Select(code => code switch
        {
            >= FirstCombiningMark and <= '\u036F' => "",
            'ß' or 'ẞ' => "ss",
            'æ' => "ae",
            'œ' => "oe",
            'ĳ' => "ij",
            'ø' => "o",
            'ł' => "l",
            'đ' => "d",
            'ı' or 'I' => "i",
            >= '！' and <= '～' => char.ConvertFromUtf32(code - '！' + '!'),
            _ => char.ConvertFromUtf32(code),
        }));
    }

    private static void Decompose(int code, List<int> codes)
    {
        if (Hangul.IsSyllable(code))
        {
            Hangul.Decompose(code, codes);
        }
        else if (_decompositions.TryGetValue(code, out var parts))
        {
            Decompose(parts.First, codes);
            if (parts.Second != 0)
            {
                Decompose(parts.Second, codes);
            }
        }
        else
        {
            codes.Add(code);
        }
    }

    // Stable insertion sort of each run of combining marks; runs are short.
    private static void Order(List<int> codes)
    {
        for (var i = 1; i < codes.Count; i++)
        {
            var codeClass = Class(codes[i]);
            for (var j = i; codeClass != 0 && j > 0 && Class(codes[j - 1]) > codeClass; j--)
            {
                (codes[j - 1], codes[j]) = (codes[j], codes[j - 1]);
            }
        }
    }

    private static void Combine(List<int> codes)
    {
        var starter = -1;
        var lastClass = 0;
        var kept = 0;
        for (var i = 0; i < codes.Count; i++)
        {
            var code = codes[i];
            var codeClass = Class(code);
            var adjacent = starter == kept - 1;
            if (starter >= 0 && (adjacent || (lastClass < codeClass && lastClass != 0))
                && Composite(codes[starter], code) is { } composed)
            {
                codes[starter] = composed;
                continue;
            }

            if (codeClass == 0)
            {
                starter = kept;
            }

            lastClass = codeClass;
            codes[kept++] = code;
        }

        codes.RemoveRange(kept, codes.Count - kept);
    }

    private static int? Composite(int first, int second) =>
        Hangul.Composite(first, second)
        ?? (_composites.TryGetValue((first, second), out var composed) ? composed : null);

    private static int Class(int code) => _classes.GetValueOrDefault(code);

    private static int Hex(string text) => int.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
