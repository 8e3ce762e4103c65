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

    /// <summary>Returns a symbol such as "£", or else the code.</summary>
    internal static string GetSymbol(string code) => _symbols.GetValueOrDefault(code, code);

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
