using System.Globalization;
using System.Text.RegularExpressions;

namespace Ecom.Rules.Syntax;

/// <summary>Finds the limits for amounts that have no currency. They are easily mistaken for major units.</summary>
public static partial class ConditionAmounts
{
    /// <summary>Returns the plain numbers that a condition compares an amount with.</summary>
    public static IEnumerable<decimal> Find(string? condition) => Comparison().Matches(condition ?? "")
        .Select(match => decimal.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture));

    // Only a whole comparison counts, because the number in "amount > 1.5 * mean" is a factor.
    [GeneratedRegex(
        @"(?<=^|\(|\band|\bor|\bnot)\s*\b(?:amount|\w+_amount_\w+)\s*"
        + @"[<>=!]=?\s*([0-9]{1,12}(\.[0-9]{1,4})?)\s*(?=$|\)|and\b|or\b)")]
    private static partial Regex Comparison();
}
