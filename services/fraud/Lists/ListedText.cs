using Ecom.Shops.Cleaning;
using Ecom.Shops.Privacy;
using Ecom.Shops.Tables;

namespace Ecom.Fraud.Lists;

/// <summary>Converts list values to the form that payments use: normalized, with personal data hashed.</summary>
internal static class ListedText
{
    private const int MaxValueLength = 255;
    private static readonly string[] _hashed =
        ["card", "ip", "ip_network", "email", "phone", "billing_address", "shipping_address"];

    /// <summary>Returns the features with the exact and the normalized hash of an entity that has spellings.</summary>
    public static (string Exact, string Normalized)? GetForms(string entity) => entity switch
    {
        "email" or "mailbox" => ("email", "mailbox"),
        "billing_address" or "normalized_billing_address" => ("billing_address", "normalized_billing_address"),
        "shipping_address" or "normalized_shipping_address" => ("shipping_address", "normalized_shipping_address"),
        _ => null,
    };

    /// <summary>Returns the exact hash of an e-mail or postal address, and null for other entities.</summary>
    public static string? HashSpelling(string entity, string? value, PersonalData personal) => GetForms(entity) switch
    {
        null => null,
        ("email", _) => personal.Email(value)?.Hash,
        _ => personal.Address(value)?.Hash,
    };

    /// <summary>Returns the value to store, or null if it is invalid. The country is that of phone numbers.</summary>
    public static string? Parse(string entity, ListEntryRequest request, PersonalData personal, string? country = null)
    {
        if (request.Hash is { } hash)
        {
            return IsHashed(entity) && request.Value is null && IsHash(hash) ? hash : null;
        }

        return request.Value is not { Length: <= MaxValueLength } value ? null : GetKind(entity) switch
        {
            "card" => IsCardPrefix(value) ? null : personal.Card(value)?.Hash,
            "ip" => personal.Ip(value)?.Hash,
            "ip_network" => IsLargerNetwork(value) ? null : personal.Ip(value.Split('/')[0])?.Derived,
            "email" => personal.Mailbox(value),
            "phone" => PhoneNumbers.Normalize(value, country) is ['+', ..] ? personal.Phone(value, country) : null,
            "billing_address" or "shipping_address" => personal.NormalizedAddress(value),
            _ => Normalize(entity, value),
        };
    }

    /// <summary>Returns whether a string has the format of the ingestion service's keyed hashes.</summary>
    public static bool IsHash(string text) => text.Length == 32 && text.All(char.IsAsciiHexDigitLower);

    /// <summary>Returns whether payments contain a keyed hash of the entity instead of clear text.</summary>
    public static bool IsHashed(string entity) => _hashed.Contains(GetKind(entity));

    /// <summary>Returns whether a value of the entity can identify a person.</summary>
    public static bool IsPersonal(string entity) => IsHashed(entity) || entity is "customer" or "device";

    /// <summary>Normalizes a clear-text value to the form that payments use.</summary>
    /// <returns>Null if the value is not valid for the entity.</returns>
    public static string? Normalize(string entity, string value) => entity switch
    {
        "email_domain" => ParseDomain(value.ToLowerInvariant()),
        "card_scheme" or "decline_code" or "payment_method" or "wallet" => value.ToLowerInvariant(),
        "provider_risk" => PaymentChecks.ProviderRisk(value),
        "currency" => Currencies.MinorDigits(value.ToUpperInvariant()) is null ? null : value.ToUpperInvariant(),
        "card_country" or "ip_country" or "billing_country" or "shipping_country" => Countries.Code(value),
        "card_bin" => PaymentChecks.Bin(value),
        "card_funding" => PaymentChecks.Funding(value),
        "address_check" => PaymentChecks.Address(value),
        "code_check" => PaymentChecks.Code(value),
        "authentication" => PaymentChecks.Authentication(value),
        _ => value,
    };

    /// <summary>Returns the validation message for an invalid value of the entity.</summary>
    public static string GetRequirement(string entity) => GetKind(entity) switch
    {
        "card" => "Required: a full card number or a processor's fingerprint. The first digits "
            + "alone match no card.",
        "email_domain" => "Required: a full domain, such as example.com; subdomains need their own entries.",
        "currency" => "Required: an ISO 4217 code, such as GBP.",
        "ip" => "Required: an IP address.",
        "ip_network" => "Required: an IP address or its network, such as 198.51.100.0/24 (IPv6: /48). "
            + "A larger network needs an entry for each of these.",
        "billing_address" or "shipping_address" => "Required: an address as one string.",
        "email" => "Required: an e-mail address.",
        "phone" => "Required: a phone number with its calling code, such as +44 7700 900123. "
            + "A national number needs a country in the shop's settings.",
        "card_country" or "ip_country" or "billing_country" or "shipping_country" =>
            "Required: an ISO 3166 code of a country, such as GB.",
        "card_bin" => "Required: the first six to eight digits of a card's number.",
        "provider_risk" => "Required: normal, elevated or highest.",
        "card_funding" => "Required: credit, debit or prepaid.",
        "address_check" => "Required: match, partial, mismatch or unchecked.",
        "code_check" => "Required: match, mismatch or unchecked.",
        "authentication" => "Required: authenticated, attempted, failed or unavailable.",
        _ => $"Required: 1 to {MaxValueLength} characters.",
    };

    private static string GetKind(string entity) => GetForms(entity)?.Exact ?? entity;

    private static string? ParseDomain(string value)
    {
        var domain = value.StartsWith('@') ? value[1..] : value;
        return domain.Length > 0
            && !domain.Any(character => char.IsWhiteSpace(character) || character is '@' or '*' or '/' or ',')
            ? domain
            : null;
    }

    // Payments contain the /24 network for IPv4 and the /48 network for IPv6.
    private static bool IsLargerNetwork(string value) =>
        value.Split('/') is [var address, var size] && int.TryParse(size, out var bits)
        && bits < (address.Contains(':') ? 48 : 24);

    // No processor's fingerprint has so few digits.
    private static bool IsCardPrefix(string value) =>
        value.TrimEnd('*', ' ') is { Length: < 12 } start && start.All(char.IsAsciiDigit);
}
