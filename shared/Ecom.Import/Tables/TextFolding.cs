using System.Text;

namespace Ecom.Import.Tables;

/// <summary>Folds text for matching, so that "Numéro d'ordre" equals "numero dordre".</summary>
public static class TextFolding
{
    /// <summary>Returns the letters and digits of a text in lower case, without accents.</summary>
    public static string Fold(ReadOnlySpan<char> text) => string.Concat(
        string.Concat(text.ToString().Where(char.IsLetterOrDigit)).Normalize(NormalizationForm.FormKD)
            .ToLowerInvariant().Select(letter => letter switch
            {
                >= '\u0300' and <= '\u036F' => "",
                'ß' => "ss",
                'æ' => "ae",
                'œ' => "oe",
                'ø' => "o",
                'ł' => "l",
                'đ' => "d",
                'ı' => "i",
                _ => char.ToString(letter),
            })).Normalize();
}
