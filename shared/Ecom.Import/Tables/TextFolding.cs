using System.Collections.Frozen;
using System.Text;

namespace Ecom.Import.Tables;

/// <summary>Folds text for matching, so that "Numéro d'ordre" equals "numero dordre".</summary>
public static class TextFolding
{
    private static readonly FrozenDictionary<char, string> _accented = new (string Plain, string Marked)[]
    {
        ("a", "àáâãäåąăª"), ("ae", "æ"), ("c", "çćč"), ("d", "ďđ"), ("e", "èéêëęě"), ("i", "ìíîïı"), ("l", "łľ"),
        ("n", "ñńň"), ("o", "òóôõöøőº"), ("oe", "œ"), ("r", "ř"), ("s", "śšșş"), ("ss", "ß"), ("t", "ťțţ"),
        ("u", "ùúûüůű"), ("y", "ýÿ"), ("z", "źżž"),
    }.SelectMany(row => row.Marked.Select(letter => KeyValuePair.Create(letter, row.Plain))).ToFrozenDictionary();

    /// <summary>Returns the letters and digits of a text in lower case, without accents.</summary>
    public static string Fold(ReadOnlySpan<char> text)
    {
        var plain = new StringBuilder(text.Length);
        foreach (var letter in text)
        {
            var lower = char.ToLowerInvariant(letter);
            if (char.IsAsciiLetterOrDigit(lower))
            {
                plain.Append(lower);
            }
            else if (char.IsLetterOrDigit(lower))
            {
                plain.Append(_accented.TryGetValue(lower, out var unmarked) ? unmarked : $"{lower}");
            }
        }

        return plain.ToString();
    }
}
