using System.Collections.Frozen;
using System.Globalization;

namespace Ecom.Import.Tables;

/// <summary>Maps currency symbols to currency codes.</summary>
public static class CurrencySign
{
    private static readonly FrozenDictionary<string, string> _codes = new Dictionary<string, string>
    {
        ["€"] = "EUR", ["euro"] = "EUR", ["£"] = "GBP", ["zł"] = "PLN", ["kč"] = "CZK", ["ft"] = "HUF", ["lei"] = "RON",
        ["лв"] = "BGN", ["₽"] = "RUB", ["руб"] = "RUB", ["руб."] = "RUB", ["₴"] = "UAH", ["₺"] = "TRY", ["tl"] = "TRY",
        ["₹"] = "INR", ["₩"] = "KRW", ["₪"] = "ILS", ["฿"] = "THB", ["₫"] = "VND", ["fr"] = "CHF", ["fr."] = "CHF",
        ["us$"] = "USD", ["r$"] = "BRL", ["a$"] = "AUD", ["au$"] = "AUD", ["c$"] = "CAD", ["ca$"] = "CAD",
        ["nz$"] = "NZD", ["hk$"] = "HKD", ["s$"] = "SGD", ["mx$"] = "MXN", ["nt$"] = "TWD", ["rp"] = "IDR",
        ["rm"] = "MYR", ["rmb"] = "CNY", ["人民币"] = "CNY", ["円"] = "JPY", ["원"] = "KRW", ["đ"] = "VND",
        ["eur"] = "EUR",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    // Symbols shared by several currencies. "$" means USD unless the shop uses another dollar.
    private static readonly FrozenDictionary<string, string[]> _shared = new Dictionary<string, string[]>
    {
        ["$"] = ["USD", "CAD", "AUD", "NZD", "SGD", "HKD", "MXN", "ARS", "CLP", "COP", "TWD"],
        ["kr"] = ["SEK", "NOK", "DKK", "ISK"],
        ["¥"] = ["JPY", "CNY"],
        ["￥"] = ["CNY", "JPY"],
        ["元"] = ["CNY", "TWD", "HKD"],
        ["rs"] = ["INR", "PKR", "LKR", "NPR", "MUR"],
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the ISO 4217 code of a symbol or code, or the symbol itself if it is ambiguous.</summary>
    public static string Code(string sign) =>
        _codes.GetValueOrDefault(sign) ?? (_shared.ContainsKey(sign.TrimEnd('.')) ? sign.TrimEnd('.') : sign)
            .ToUpperInvariant();

    /// <summary>Returns whether a text is a known currency code or an ambiguous symbol.</summary>
    public static bool IsCurrency(string text) =>
        _codes.Values.Contains(text) || _shared.ContainsKey(text) || _shared.Values.Any(codes => codes.Contains(text));

    /// <summary>Returns whether a text beside a number is a symbol or has the form of a code.</summary>
    public static bool IsSign(ReadOnlySpan<char> text) =>
        (text is [var one] && char.GetUnicodeCategory(one) == UnicodeCategory.CurrencySymbol)
        || (text.Length == 3 && !text.ContainsAnyExceptInRange('A', 'Z'))
        || _codes.GetAlternateLookup<ReadOnlySpan<char>>().ContainsKey(text)
        || _shared.GetAlternateLookup<ReadOnlySpan<char>>().ContainsKey(text.TrimEnd('.'));

    /// <summary>Returns the currencies that share a symbol; none if it is unambiguous.</summary>
    public static IReadOnlyList<string> Sharing(string code) => _shared.GetValueOrDefault(code) ?? [];
}
