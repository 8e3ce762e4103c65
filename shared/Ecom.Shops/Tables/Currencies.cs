using System.Collections.Frozen;
using System.Globalization;

namespace Ecom.Shops.Tables;

/// <summary>The ISO 4217 currencies in use, with their minor units and approximate values.</summary>
public static class Currencies
{
    private static readonly FrozenDictionary<string, (int Digits, long OfEuro)> _known =
        EmbeddedTable.Lines(typeof(Currencies).Assembly, "currencies.txt")
            .Select(line => line.Split(' '))
            .ToFrozenDictionary(row => row[0], row => (Parse(row[1]), row.Length > 2 ? Parse(row[2]) : 100L));

    private static readonly Dictionary<string, string> _symbols = new()
    {
        ["GBP"] = "£",
        ["EUR"] = "€",
        ["USD"] = "$",
        ["JPY"] = "¥",
        ["INR"] = "₹",
    };

    /// <summary>Formats minor units, such as "£1,200.50" or "CHF 4.50".</summary>
    public static string Format(double minor, string code)
    {
        var digits = MinorDigits(code) ?? 2;
        var major = (decimal)Math.Round(Math.Abs(minor)) / (decimal)Math.Pow(10, digits);
        return (minor < 0 ? "−" : "") + GetSymbol(code) + major.ToString($"N{digits}", CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the text before an amount: a symbol such as "£", or else the code and a space.</summary>
    public static string GetSymbol(string code) => _symbols.GetValueOrDefault(code, $"{code}\u00a0");

    /// <summary>Returns the number of decimal places (2 for GBP, 0 for JPY), or null if the code is unknown.</summary>
    /// <param name="code">Three upper-case letters.</param>
    public static int? MinorDigits(string code) => _known.TryGetValue(code, out var known) ? known.Digits : null;

    /// <summary>
    /// Returns the minor units per euro, within a factor of two: 100 for GBP, USD and JPY, and 1,000 for SEK. This is
    /// good enough for a default threshold such as 200 euros, but too rough for conversion.
    /// </summary>
    /// <param name="code">Three upper-case letters. The result for an unknown code is 100.</param>
    public static long MinorUnitsPerEuro(string code) => _known.TryGetValue(code, out var known) ? known.OfEuro : 100;

    private static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);
}
