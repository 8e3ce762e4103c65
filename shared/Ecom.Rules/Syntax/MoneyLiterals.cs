using System.Text.RegularExpressions;

namespace Ecom.Rules.Syntax;

/// <summary>Amounts in major units, such as <c>19.99 GBP</c>, which is another way to write the number 1999.</summary>
public static partial class MoneyLiterals
{
    /// <summary>Returns an error for the first amount in another currency than the shop's, or else null.</summary>
    /// <param name="text">The text form of a rule.</param>
    /// <param name="currency">The ISO 4217 code of the shop's base currency.</param>
    public static Diagnostic? CheckCurrency(string text, string currency) => FindAll(text)
        .Where(amount => amount.Currency != currency)
        .Select(amount => Diagnostic.At(
            amount.Span, "currency", $"Amounts are in the shop's currency, {currency}, and not in {amount.Currency}."))
        .FirstOrDefault();

    /// <summary>Returns the amounts in the text form of a rule.</summary>
    public static IEnumerable<(string Currency, SourceSpan Span)> FindAll(string text) => new Lexer(text).Read().Tokens
        .Where(token => token is { Kind: TokenKind.Number, Value.Length: > 0 })
        .Select(token => (token.Value, token.Span));

    // The exceptions in ISO 4217.
    internal static int GetDigits(string currency) => currency switch
    {
        "BIF" or "CLP" or "DJF" or "GNF" or "ISK" or "JPY" or "KMF" or "KRW" or "PYG" or "RWF" or "UGX" or "UYI"
            or "VND" or "VUV" or "XAF" or "XOF" or "XPF" => 0,
        "BHD" or "IQD" or "JOD" or "KWD" or "LYD" or "OMR" or "TND" => 3,
        "CLF" or "UYW" => 4,
        _ => 2,
    };

    [GeneratedRegex(@"\G(?<amount>[0-9]{1,15}(\.[0-9]{1,9})?)[ \u00a0]*(?!(?i:and|not|xor))(?<code>[A-Za-z]{3})\b")]
    internal static partial Regex Pattern();
}
