using System.Collections.Frozen;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Import.Tables;

/// <summary>Reads numbers as shops and spreadsheets write them: "1.250,00", "19.90 EUR", "(5.00)", "1.5E3".</summary>
public static partial class NumberText
{
    private const string Groups = ".,'\u2019 \u00a0\u202f\u2009";
    private const string Signs = "-\u2212\u2013+() \u00a0\u202f";

    private static readonly FrozenDictionary<(char Point, char Group), NumberFormatInfo> _formats = (
        from point in ".,"
        from sign in Groups
        select (point, sign)).ToFrozenDictionary(key => key, key => new NumberFormatInfo
        {
            NumberDecimalSeparator = $"{key.point}",
            NumberGroupSeparator = $"{key.sign}",
        });

    /// <summary>Returns null if the text is no number.</summary>
    /// <param name="text">The field.</param>
    /// <param name="point">The decimal separator: '.' or ','.</param>
    public static decimal? Read(ReadOnlySpan<char> text, char point)
    {
        if (decimal.TryParse(text, NumberStyles.Float, _formats[(point, ' ')], out var number))
        {
            return number;
        }

        if (!TrySplit(text, out var digits, out _, out var isNegative))
        {
            return null;
        }

        // The library takes a group separator anywhere, and so would read 12,5 as 125.
        var whole = digits.IndexOf(point) is >= 0 and var end ? digits[..end] : digits;
        var group = whole.IndexOfAnyExceptInRange('0', '9') is >= 0 and var at ? whole[at] : ' ';
        return Whole().IsMatch(whole) && _formats.TryGetValue((point, group), out var format)
            && decimal.TryParse(digits, NumberStyles.Number, format, out number) ? isNegative ? -number : number : null;
    }

    /// <summary>Returns the currency next to a number; empty if there is none.</summary>
    public static ReadOnlySpan<char> FindUnit(ReadOnlySpan<char> text) =>
        TrySplit(text, out _, out var unit, out _) ? unit : [];

    // Accepts "EUR 12.50", "12.50 €", "-$5.00", "($5.00)", "5.00-" and "12,-". Any other surrounding text is rejected.
    private static bool TrySplit(
        ReadOnlySpan<char> text, out ReadOnlySpan<char> digits, out ReadOnlySpan<char> unit, out bool isNegative)
    {
        var (first, end) = (Math.Max(0, text.IndexOfAnyInRange('0', '9')), text.LastIndexOfAnyInRange('0', '9') + 1);

        // The point belongs to the number in ".50", but not in "Fr.5".
        first -= text[..first] is ['.' or ','] or [.., not (>= 'a' and <= 'z'), '.' or ','] ? 1 : 0;
        isNegative = text[..first].ContainsAny("-\u2212\u2013(") || text[end..].TrimStart() is ['-' or '\u2212', ..];
        var before = text[..first].Trim(Signs);
        var after = text[end..].TrimStart(Signs).TrimStart(".,").Trim(Signs);
        digits = text[first..end];
        unit = before.IsEmpty ? after : before;
        return end > 0 && (before.IsEmpty || CurrencySign.IsSign(before))
            && (after.IsEmpty || CurrencySign.IsSign(after));
    }

    // India groups by two digits above a thousand.
    [GeneratedRegex(@"\A(?:[0-9]*|[1-9][0-9]{0,2}(?:[^0-9][0-9]{2,3})*[^0-9][0-9]{3})\z")]
    private static partial Regex Whole();
}
