using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Console.Components;

/// <summary>Reads numbers as people type them.</summary>
internal static partial class TypedNumber
{
    /// <summary>
    /// Accepts a decimal point or a decimal comma. Returns null for anything else, and for a number such as 1,200,
    /// which has different values in different countries.
    /// </summary>
    public static decimal? Parse(string? text) =>
        text?.Trim() is { } number && !Ambiguous().IsMatch(number) && decimal.TryParse(
            number.Replace(',', '.'),
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var value)
            ? value
            : null;

    [GeneratedRegex(@"^[-+]?[1-9]\d{0,2},\d{3}$")]
    private static partial Regex Ambiguous();
}
