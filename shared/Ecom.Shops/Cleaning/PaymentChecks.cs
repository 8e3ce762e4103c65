using System.Collections.Frozen;

namespace Ecom.Shops.Cleaning;

/// <summary>
/// Normalizes the card details and verification results that each payment processor reports in its own codes.
/// </summary>
public static class PaymentChecks
{
    private const int MinBinDigits = 6;
    private const int MaxBinDigits = 8;

    private static readonly FrozenDictionary<string, string> _fundings = BuildLookup(
        ("credit", ["credit", "charge", "c"]), ("debit", ["debit", "deferred_debit", "d"]),
        ("prepaid", ["prepaid", "p"]));

    private static readonly FrozenDictionary<string, string> _addresses = BuildLookup(
        ("match", ["match", "pass", "y", "x", "d", "f", "m"]), ("partial", ["partial", "a", "b", "p", "w", "z"]),
        ("mismatch", ["mismatch", "no_match", "fail", "n"]), ("unchecked", _notChecked));

    private static readonly FrozenDictionary<string, string> _codes = BuildLookup(
        ("match", ["match", "pass", "m", "y"]), ("mismatch", ["mismatch", "no_match", "fail", "n"]),
        ("unchecked", [.. _notChecked, "p", "x"]));

    private static readonly FrozenDictionary<string, string> _authentications = BuildLookup(
        ("authenticated", ["authenticated", "succeeded", "success", "pass", "y"]),
        ("attempted", ["attempted", "attempt_acknowledged", "a"]),
        ("failed", ["failed", "fail", "rejected", "denied", "n", "r"]),
        ("unavailable", ["unavailable", "not_supported", "exempted", "processing_error", "u", "c", "i"]));

    private static readonly FrozenDictionary<string, string> _risks = BuildLookup(
        ("normal", ["normal", "low"]), ("elevated", ["elevated", "medium"]), ("highest", ["highest", "high"]));

    // This is a property because the field initializers above use it.
    private static string[] _notChecked =>
        ["unchecked", "not_checked", "unavailable", "not_provided", "unknown", "u", "s", "r", "g", "i", "e", "c"];

    /// <summary>Normalizes a funding type to "credit", "debit" or "prepaid". Returns null if it is unknown.</summary>
    public static string? Funding(string? text) => Find(_fundings, text);

    /// <summary>
    /// Normalizes a billing address check to "match", "partial", "mismatch" or "unchecked". Returns null if it is
    /// unknown.
    /// </summary>
    public static string? Address(string? text) => Find(_addresses, text);

    /// <summary>Normalizes a CVC check to "match", "mismatch" or "unchecked". Returns null if it is unknown.</summary>
    public static string? Code(string? text) => Find(_codes, text);

    /// <summary>
    /// Normalizes a 3-D Secure result to "authenticated", "attempted", "failed" or "unavailable". Returns null if it is
    /// unknown.
    /// </summary>
    public static string? Authentication(string? text) => Find(_authentications, text);

    /// <summary>Normalizes a provider's rating to "normal", "elevated" or "highest", or null if unknown.</summary>
    public static string? ProviderRisk(string? text) => Find(_risks, text);

    /// <summary>Returns whether a decline code says that the card is not in its owner's hands.</summary>
    /// <remarks>The numbers are the response codes of ISO 8583.</remarks>
    public static bool IsFraudDecline(string? code) => code is "stolen_card" or "lost_card" or "pickup_card"
        or "pick_up_card" or "fraudulent" or "fraud_suspected" or "04" or "07" or "41" or "43" or "59";

    /// <summary>
    /// Returns the text if it is a bank identification number (the first six to eight digits of a card), otherwise
    /// null.
    /// </summary>
    public static string? Bin(string? text) =>
        text is { Length: >= MinBinDigits and <= MaxBinDigits } && text.All(char.IsAsciiDigit) ? text : null;

    /// <summary>Returns the first six digits of a full card number, or null if the text is not a card number.</summary>
    public static string? ExtractBin(string? cardNumber) => ExtractLongBin(cardNumber)?[..MinBinDigits];

    /// <summary>Like <see cref="ExtractBin"/>, but returns eight digits of a number that has at least 16.</summary>
    public static string? ExtractLongBin(string? cardNumber) =>
        cardNumber is not null && cardNumber.All(character => char.IsAsciiDigit(character) || character is ' ' or '-')
        && string.Concat(cardNumber.Where(char.IsAsciiDigit)) is { Length: >= 12 and <= 19 } digits
            ? digits[..(digits.Length >= 16 ? MaxBinDigits : MinBinDigits)]
            : null;

    private static string? Find(FrozenDictionary<string, string> words, string? text) =>
        text is null ? null : words.GetValueOrDefault(text.Replace(' ', '_').Replace('-', '_'));

    private static FrozenDictionary<string, string> BuildLookup(params (string Kept, string[] Said)[] words) => words
        .SelectMany(one => one.Said, (one, alias) => KeyValuePair.Create(alias, one.Kept))
        .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
}
