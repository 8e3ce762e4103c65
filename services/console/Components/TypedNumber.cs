using Ecom.Import.Tables;
using Ecom.Shops.Tables;

namespace Ecom.Console.Components;

/// <summary>Reads numbers as people type them.</summary>
internal static class TypedNumber
{
    /// <summary>
    /// Accepts a decimal point, a decimal comma and group separators. Returns null for a text with a currency, and
    /// for a number such as 1,200 in a field where it could also mean 1.2.
    /// </summary>
    /// <param name="maxDigits">The most decimal places that the field takes, or null if it has no limit.</param>
    public static decimal? Parse(string? text, int? maxDigits = null)
    {
        var numbers = Locale.Current.Numbers;
        var point = numbers.NumberDecimalSeparator[0];
        var (own, other) = (NumberText.Read(text, point), NumberText.Read(text, point == '.' ? ',' : '.'));
        var hasTwoMeanings = own is not null && other is not null && own != other && !text!.Contains(point)
            && !(maxDigits < 3 && text.Contains(numbers.NumberGroupSeparator[0]));
        return hasTwoMeanings || !NumberText.FindUnit(text).IsEmpty ? null : own ?? other;
    }
}
