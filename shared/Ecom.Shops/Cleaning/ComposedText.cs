using System.Text;

namespace Ecom.Shops.Cleaning;

/// <summary>Applies Unicode's normal forms, so that both encodings of "é" give the same product name and id.</summary>
internal static class ComposedText
{
    /// <summary>Returns the text in normal form C. Lone surrogates become U+FFFD.</summary>
    public static string Compose(string text) => Normalize(text, NormalizationForm.FormC);

    /// <summary>Removes the accents from lower-case text, and spells letters such as ß and ø in ASCII.</summary>
    public static string RemoveAccents(string text) => Ascii.IsValid(text)
        ? text
        : string.Concat(Normalize(text, NormalizationForm.FormD).Select(letter => letter switch
        {
            >= '\u0300' and <= '\u036F' => "",
            'ß' or 'ẞ' => "ss",
            'æ' => "ae",
            'œ' => "oe",
            'ĳ' => "ij",
            'ø' => "o",
            'ł' => "l",
            'đ' => "d",
            'ı' or 'I' => "i",
            >= '！' and <= '～' => char.ToString((char)(letter - '！' + '!')),
            _ => char.ToString(letter),
        }));

    // Lone surrogates and U+FFFE are no characters, so they would throw.
    private static string Normalize(string text, NormalizationForm form) =>
        (text.ContainsAnyInRange('\uD800', '\uFFFE')
            ? string.Concat(text.EnumerateRunes()).Replace('\uFFFE', '\uFFFD')
            : text).Normalize(form);
}
