using System.Text.RegularExpressions;
using Ecom.ServiceDefaults.Privacy;

namespace Ecom.Ingestion.Envelopes;

/// <summary>Tells personal values from others, by the name of their field or by their look.</summary>
internal static partial class PersonalValues
{
    private const int FewestCardDigits = 14;

    private static readonly HashSet<string> _masked = new(StringComparer.OrdinalIgnoreCase)
    {
        "firstName", "lastName", "first_name", "last_name", "full_name", "fullName", "username", "address", "street",
        "birthday", "date_of_birth", "iban", "account_number", "cvv", "cvc", "password", "token",
        "sha256_email_address", "sha256_phone_number", "user_data",
        "billing_address", "billingAddress", "shipping_address", "shippingAddress",
    };

    /// <summary>Whether a field of this name is personal in every event.</summary>
    public static bool IsPersonal(string name) => _masked.Contains(name);

    /// <summary>Whether the values of a field are only ever kept as keyed hashes, by its name.</summary>
    /// <param name="name">The field.</param>
    /// <param name="clean">The value as clean text.</param>
    /// <param name="personal">Makes the hash.</param>
    /// <param name="hashed">The hash; null if the value cannot be read.</param>
    public static bool IsHashed(string name, string? clean, PersonalData personal, out HashedValue? hashed)
    {
        var isPersonal = true;
        hashed = name.ToUpperInvariant() switch
        {
            "EMAIL" => personal.Email(clean),
            "PHONE" or "PHONE_NUMBER" or "PHONENUMBER" or "TELEPHONE" => personal.Opaque(PersonalKind.Phone, clean),
            "IP" or "IP_ADDRESS" or "IPADDRESS" or "CLIENT_IP" or "CLIENTIP" => personal.Ip(clean),
            "CARD_NUMBER" or "CARDNUMBER" => personal.CardNumber(clean),
            "CARD_FINGERPRINT" => personal.Card(clean),
            "BILLING_ADDRESS" or "SHIPPING_ADDRESS" => personal.Address(clean),
            _ => Otherwise(out isPersonal),
        };
        return isPersonal;
    }

    /// <summary>A text without clear addresses of e-mail, numbers of cards and of phones.</summary>
    public static string Masked(string text, PersonalData personal)
    {
        if (Phone().IsMatch(text) || IsCard(text, personal))
        {
            return Redaction.Mask;
        }

        return text.Contains('@', StringComparison.Ordinal)
            ? Email().Replace(text, found => personal.Email(found.Value)?.Hash ?? Redaction.Mask)
            : text;
    }

    // Barcodes have 13 digits at most, and no card in use has so few.
    private static bool IsCard(string text, PersonalData personal) =>
        text.Length >= FewestCardDigits && text.Count(char.IsAsciiDigit) >= FewestCardDigits
        && PersonalData.IsCardNumber(text) && personal.CardNumber(text)?.Derived is not null;

    private static HashedValue? Otherwise(out bool isPersonal)
    {
        isPersonal = false;
        return null;
    }

    [GeneratedRegex(@"[^\s@<>(),;:""]+@[^\s@<>(),;:""]+\.[^\s@<>(),;:"".]+", RegexOptions.CultureInvariant)]
    private static partial Regex Email();

    [GeneratedRegex(@"^\+[0-9][0-9 ()/.-]{6,}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Phone();
}
