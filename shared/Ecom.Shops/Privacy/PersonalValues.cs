using System.Text.RegularExpressions;

namespace Ecom.Shops.Privacy;

/// <summary>Detects personal values by their field name or their format.</summary>
public static partial class PersonalValues
{
    /// <summary>The text that replaces a hidden value.</summary>
    public const string Mask = "***";

    private const int MinCardDigits = 14;

    private static readonly HashSet<string> _masked = new(StringComparer.OrdinalIgnoreCase)
    {
        "firstName", "lastName", "first_name", "last_name", "full_name", "fullName", "username", "address", "street",
        "birthday", "date_of_birth", "iban", "account_number", "cvv", "cvc", "password", "token",
        "sha256_email_address", "sha256_phone_number", "user_data",
        "billing_address", "billingAddress", "shipping_address", "shippingAddress",
    };

    /// <summary>Whether a field of this name is personal in every event.</summary>
    public static bool IsPersonal(string name) => _masked.Contains(name);

    /// <summary>Returns whether a field with this name is stored only as a keyed hash.</summary>
    /// <param name="name">The field's name.</param>
    /// <param name="clean">The value as clean text.</param>
    /// <param name="personal">Computes the hash.</param>
    /// <param name="hashed">The hash; null if the value cannot be read.</param>
    public static bool IsHashed(string name, string? clean, PersonalData personal, out HashedValue? hashed)
    {
        (var isPersonal, hashed) = name.ToUpperInvariant() switch
        {
            "EMAIL" => (true, personal.Email(clean)),
            "PHONE" or "PHONE_NUMBER" or "PHONENUMBER" or "TELEPHONE" =>
                (true, personal.Opaque(PersonalKind.Phone, clean)),
            "IP" or "IP_ADDRESS" or "IPADDRESS" or "CLIENT_IP" or "CLIENTIP" => (true, personal.Ip(clean)),
            "CARD_NUMBER" or "CARDNUMBER" => (true, personal.CardNumber(clean)),
            "CARD_FINGERPRINT" => (true, personal.Card(clean)),
            "BILLING_ADDRESS" or "SHIPPING_ADDRESS" => (true, personal.Address(clean)),
            _ => (false, null),
        };
        return isPersonal;
    }

    /// <summary>Hides e-mail addresses, card numbers and phone numbers in a text.</summary>
    public static string Masked(string text, PersonalData personal)
    {
        if (Phone().IsMatch(text) || IsCard(text, personal))
        {
            return Mask;
        }

        return text.Contains('@', StringComparison.Ordinal)
            ? Email().Replace(text, found => personal.Email(found.Value)?.Hash ?? Mask)
            : text;
    }

    /// <summary>Replaces e-mail addresses, card numbers and phone numbers with hashes, which can be counted.</summary>
    public static string Hashed(string text, PersonalData personal)
    {
        return Phone().IsMatch(text) ? personal.Opaque(PersonalKind.Phone, text)!.Hash
            : CardDigits().Replace(Masked(HashCard(text), personal), found => HashCard(found.Value));

        string HashCard(string digits) => IsCard(digits, personal) ? personal.CardNumber(digits)!.Hash : digits;
    }

    // Barcodes have at most 13 digits, and no card in use has so few.
    private static bool IsCard(string text, PersonalData personal) =>
        text.Length >= MinCardDigits && text.Count(char.IsAsciiDigit) >= MinCardDigits
        && PersonalData.IsCardNumber(text) && personal.CardNumber(text)?.Derived is not null;

    [GeneratedRegex(@"[^\s@<>(),;:""]+@[^\s@<>(),;:""]+\.[^\s@<>(),;:"".]+", RegexOptions.CultureInvariant)]
    private static partial Regex Email();

    [GeneratedRegex(@"^\+[0-9][0-9 ()/.-]{6,}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Phone();

    // The digits after a decimal point are not a card.
    [GeneratedRegex(@"(?<![0-9]\.?)([0-9]{14,19}|[0-9]{4}([ -][0-9]{4,6}){2,3})(?![0-9])")]
    private static partial Regex CardDigits();
}
