using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Shops.Tables;

namespace Ecom.Console.Components;

/// <summary>Reads numbers as people type them.</summary>
internal static partial class TypedNumber
{
    /// <summary>
    /// Accepts a decimal point, a decimal comma and the reader's group separator. Returns null for anything else, and
    /// for a number such as 1,200 in a field where it could also mean 1.2.
    /// </summary>
    /// <param name="maxDigits">The most decimal places that the field takes, or null if it has no limit.</param>
    public static decimal? Parse(string? text, int? maxDigits = null)
    {
        var numbers = Locale.Current.Numbers;
        var typed = UnifyLookalikes(text?.Trim() ?? "");
        var separator = UnifyLookalikes(numbers.NumberGroupSeparator);
        var isGrouped = Grouped().Match(typed).Groups["separator"].Value == separator;
        var hasTwoMeanings = OneGroupOrThreePlaces().IsMatch(typed)
            && !typed.Contains(numbers.NumberDecimalSeparator, StringComparison.Ordinal)
            && !(isGrouped && maxDigits < 3);
        var plain = (isGrouped ? typed.Replace(separator, "", StringComparison.Ordinal) : typed).Replace(',', '.');
        const NumberStyles Style = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        return !hasTwoMeanings && decimal.TryParse(plain, Style, CultureInfo.InvariantCulture, out var value)
            ? value
            : null;
    }

    private static string UnifyLookalikes(string text) =>
        text.Replace('\u00a0', ' ').Replace('\u202f', ' ').Replace('’', '\'').Replace('−', '-');

    // India groups by two digits above a thousand.
    [GeneratedRegex(@"^[-+]?[1-9]\d{0,2}(?<separator>\D)(\d{2,3}\k<separator>)*\d{3}((?!\k<separator>)[.,]\d*)?$")]
    private static partial Regex Grouped();

    [GeneratedRegex(@"^[-+]?[1-9]\d{0,2}[.,]\d{3}$")]
    private static partial Regex OneGroupOrThreePlaces();
}
