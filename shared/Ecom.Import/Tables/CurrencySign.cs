using System.Collections.Frozen;

namespace Ecom.Import.Tables;

/// <summary>Currencies by the sign that stands next to an amount.</summary>
public static class CurrencySign
{
    private static readonly FrozenDictionary<string, string> _codes = new Dictionary<string, string>
    {
        ["€"] = "EUR", ["euro"] = "EUR", ["£"] = "GBP", ["zł"] = "PLN", ["kč"] = "CZK", ["ft"] = "HUF", ["lei"] = "RON",
        ["лв"] = "BGN", ["₽"] = "RUB", ["руб"] = "RUB", ["руб."] = "RUB", ["₴"] = "UAH", ["₺"] = "TRY", ["tl"] = "TRY",
        ["₹"] = "INR", ["₩"] = "KRW", ["₪"] = "ILS", ["฿"] = "THB", ["₫"] = "VND", ["fr"] = "CHF", ["fr."] = "CHF",
        ["us$"] = "USD", ["r$"] = "BRL", ["a$"] = "AUD", ["au$"] = "AUD", ["c$"] = "CAD", ["ca$"] = "CAD",
        ["nz$"] = "NZD", ["hk$"] = "HKD", ["s$"] = "SGD", ["mx$"] = "MXN",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    // Signs of several currencies. A dollar is an American one, unless the shop has another.
    private static readonly FrozenDictionary<string, string[]> _shared = new Dictionary<string, string[]>
    {
        ["$"] = ["USD", "CAD", "AUD", "NZD", "SGD", "HKD", "MXN", "ARS", "CLP", "COP", "TWD"],
        ["kr"] = ["SEK", "NOK", "DKK", "ISK"],
        ["¥"] = ["JPY", "CNY"],
        ["rs"] = ["INR", "PKR", "LKR", "NPR", "MUR"],
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>The ISO 4217 code of a sign or code; the sign itself if several currencies have it.</summary>
    public static string Code(string sign) =>
        _codes.GetValueOrDefault(sign) ?? (_shared.ContainsKey(sign.TrimEnd('.')) ? sign.TrimEnd('.') : sign)
            .ToUpperInvariant();

    /// <summary>Whether a text is the code of a currency with a sign, or a sign that several have.</summary>
    public static bool IsCurrency(string text) =>
        _codes.Values.Contains(text) || _shared.ContainsKey(text) || _shared.Values.Any(codes => codes.Contains(text));

    /// <summary>Currencies with a sign; none if it stands for one alone.</summary>
    public static IReadOnlyList<string> Sharing(string code) => _shared.GetValueOrDefault(code) ?? [];
}
