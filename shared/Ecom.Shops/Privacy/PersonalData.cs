using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Ecom.Shops.Cleaning;

namespace Ecom.Shops.Privacy;

/// <summary>Turns personal values into keyed hashes before anything is stored or sent.</summary>
/// <remarks>
/// A hash is HMAC-SHA-256 truncated to 128 bits, in hex. Each kind of value has its own domain, so equal texts of
/// different kinds have different hashes. A rejected event is stored with <see cref="Seal"/>ed values, which yield the
/// same hashes when it is replayed. Services that share the key compute the same hash for the same value.
/// </remarks>
/// <param name="key">The secret of <see cref="PrivacyOptions.HashKey"/>.</param>
public sealed class PersonalData(byte[] key)
{
    private const string SealMark = "sealed:";
    private const int HashBytes = 16;

    // The hash carries this mark at its end, so that it stays recognisable wherever it is stored, sent or listed.
    private const string MaskedCardMark = "00000000";

    private static readonly IPNetwork[] _privateNetworks = Array.ConvertAll(
        ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "169.254.0.0/16", "fc00::/7", "fe80::/10"],
        (string network) => IPNetwork.Parse(network));

    /// <summary>Computes the keyed hash of a cleaned value.</summary>
    public string Hash(PersonalKind kind, string value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var bytes = Encoding.UTF8.GetBytes($"{kind}:{value}");
        Span<byte> hash = stackalloc byte[HMACSHA256.HashSizeInBytes];
        HMACSHA256.HashData(key, bytes, hash);
        return Convert.ToHexStringLower(hash[..HashBytes]);
    }

    /// <summary>Returns the hash and domain of an e-mail address, or null if the text is not an address.</summary>
    public HashedValue? Email(string? text)
    {
        if (text is null || IsSealed(text))
        {
            return Unseal(text);
        }

        return ParseEmail(text) is { } address
            ? new HashedValue(Hash(PersonalKind.Email, address), address[(address.LastIndexOf('@') + 1)..])
            : null;
    }

    /// <summary>Returns the hash that all spellings of an e-mail address share, or null if it is invalid.</summary>
    public string? Mailbox(string? text) => Derive(text, plain =>
        ParseEmail(plain) is { } address ? Hash(PersonalKind.Email, Mailboxes.Normalize(address)) : null);

    /// <summary>Returns the mailbox of a payer. Payers who give the same placeholder do not share one.</summary>
    /// <param name="text">The e-mail address.</param>
    /// <param name="payer">Something else that identifies the payer, such as the hash of the card.</param>
    public string? Mailbox(string? text, string payer) =>
        text is not null && ParseEmail(text) is { } address && Mailboxes.IsPlaceholder(address)
            ? Hash(PersonalKind.Email, $"{address} {payer}")
            : Mailbox(text);

    /// <summary>Returns the hash that all spellings of a postal address share, or null if it is empty.</summary>
    public string? NormalizedAddress(string? text) => Derive(text, plain =>
        PostalAddresses.Normalize(plain) is { Length: > 0 } address ? Hash(PersonalKind.Address, address) : null);

    /// <summary>Returns the hash that all spellings of a phone number share, or null if it is invalid.</summary>
    /// <param name="text">The number.</param>
    /// <param name="country">The country of a number that has no calling code.</param>
    public string? Phone(string? text, string? country) =>
        Derive(text, plain => Opaque(PersonalKind.Phone, PhoneNumbers.Normalize(plain, country))?.Hash);

    /// <summary>Computes a detail from a plain value, or returns the detail that was sealed with the value.</summary>
    public string? Derive(string? text, Func<string, string?> compute) =>
        text is null ? null
        : !IsSealed(text) ? compute(text)
        : Unseal(text) is not null && text.Split(':') is [_, _, _, var detail, _] ? detail
        : null;

    /// <summary>
    /// Returns the hashes of an IP address and its network (/24 for IPv4, /48 for IPv6). Returns null for invalid text
    /// and for local addresses, which all visitors would share.
    /// </summary>
    public HashedValue? Ip(string? text)
    {
        if (text is null || IsSealed(text))
        {
            return Unseal(text);
        }

        if (ParseAddress(text) is not { } address || IsLocalAddress(text))
        {
            return null;
        }

        var network = address.GetAddressBytes();
        network.AsSpan(address.AddressFamily == AddressFamily.InterNetwork ? 3 : 6).Clear();
        return new HashedValue(
            Hash(PersonalKind.Ip, address.ToString()),
            Hash(PersonalKind.IpNetwork, new IPAddress(network).ToString()));
    }

    /// <summary>Returns the hash and scheme of a card number, or null if it has too few or too many digits.</summary>
    /// <remarks>A masked number with its first six and last four digits gets a <see cref="IsWeakCard"/> hash.</remarks>
    public HashedValue? CardNumber(string? text)
    {
        if (text is null || IsSealed(text))
        {
            return Unseal(text);
        }

        var digits = string.Concat(text.Where(char.IsAsciiDigit));
        if (digits.Length == 10 && IsMaskedCard(text)
            && text.Replace(" ", "").Replace("-", "") is var compact && compact[..6] + compact[^4..] == digits)
        {
            var hash = Hash(PersonalKind.Card, digits);
            return new HashedValue(hash[..^MaskedCardMark.Length] + MaskedCardMark, Scheme(digits));
        }

        return digits.Length is >= 12 and <= 19
            ? new HashedValue(Hash(PersonalKind.Card, digits), Scheme(digits))
            : null;
    }

    /// <summary>Returns the hash of a card that is identified by its number or by a processor's fingerprint.</summary>
    /// <returns>Null for a masked number without its first six digits, because many cards share the rest.</returns>
    /// <remarks>Some senders put the card number in the fingerprint field. It is hashed as a card number.</remarks>
    public HashedValue? Card(string? text) =>
        text is null || IsSealed(text) ? Unseal(text)
        : IsCardNumber(text) || IsMaskedCard(text) ? CardNumber(text)
        : Opaque(PersonalKind.CardFingerprint, text);

    /// <summary>Returns whether a hash is that of a masked number, which a few cards of one bank share.</summary>
    public static bool IsWeakCard(string? hash) => hash?.EndsWith(MaskedCardMark, StringComparison.Ordinal) == true;

    /// <summary>Returns the better id of a card: its full number, its fingerprint, or else its masked number.</summary>
    public static HashedValue? ChooseCard(HashedValue? number, HashedValue? fingerprint) =>
        number is null || IsWeakCard(number.Hash) ? fingerprint ?? number : number;

    /// <summary>Hash of a processor's card fingerprint or of a phone number's digits.</summary>
    public HashedValue? Opaque(PersonalKind kind, string? text)
    {
        if (text is null || IsSealed(text))
        {
            return Unseal(text);
        }

        var value = kind == PersonalKind.Phone ? string.Concat(text.Where(char.IsAsciiDigit)) : text;
        return value.Length == 0 ? null : new HashedValue(Hash(kind, value), null);
    }

    /// <summary>Returns the hash of a postal address, using only its letters and digits and ignoring case.</summary>
    /// <returns>Null if the text has no letters or digits.</returns>
    public HashedValue? Address(string? text)
    {
        if (text is null || IsSealed(text))
        {
            return Unseal(text);
        }

        var value = string.Concat(text.Where(char.IsLetterOrDigit)).ToLowerInvariant();
        return value.Length == 0 ? null : new HashedValue(Hash(PersonalKind.Address, value), null);
    }

    /// <summary>Returns the signed token that replaces a personal value in an event stored for replay.</summary>
    /// <param name="value">The value's hash.</param>
    /// <param name="detail">A text without colons that <see cref="Derive"/> returns for the token.</param>
    public string Seal(HashedValue value, string? detail = null)
    {
        var content = $"{value.Hash}:{value.Derived?.Replace(':', '.')}{(detail is null ? "" : ":")}{detail}";
        return $"{SealMark}{content}:{Hash(PersonalKind.Seal, content)}";
    }

    /// <summary>
    /// Returns whether a text has 12 to 19 digits, optionally in groups, and a valid Luhn check digit.
    /// </summary>
    /// <remarks>Other numbers rarely pass this check (ISO/IEC 7812-1).</remarks>
    public static bool IsCardNumber(string text)
    {
        int[] digits = [.. text.Where(char.IsAsciiDigit).Select(digit => digit - '0').Reverse()];
        var isNumber = text.All(character => char.IsAsciiDigit(character) || character is ' ' or '-');
        var luhnTerms = digits.Select((digit, i) => i % 2 == 0 ? digit : (digit * 2 / 10) + (digit * 2 % 10));
        return isNumber && digits.Length is >= 12 and <= 19 && luhnTerms.Sum() % 10 == 0;
    }

    /// <summary>
    /// Returns whether a text is a loopback or unspecified address, such as 127.0.0.1, 0.0.0.0 or ::1.
    /// </summary>
    public static bool IsLocalAddress(string text) =>
        ParseAddress(text) is { } address && (IPAddress.IsLoopback(address)
            || address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any));

    /// <summary>Returns whether a text is an address of a private network, as a proxy or container has.</summary>
    public static bool IsPrivateAddress(string? text) => text is not null && ParseAddress(text) is { } address
        && Array.Exists(_privateNetworks, network => network.Contains(address));

    /// <summary>Returns whether a text is a masked card number, such as "**** 1111" or "411111xxxxxx1111".</summary>
    public static bool IsMaskedCard(string text)
    {
        var digits = text.Count(char.IsAsciiDigit);
        var masks = text.Count(character => character is '*' or 'x' or 'X' or '\u2022');
        return masks >= 4 && digits is >= 2 and <= 10
            && digits + masks + text.Count(character => character is ' ' or '-') == text.Length;
    }

    // Proxies send forms such as "203.0.113.7:4711" and "203.0.113.7, 10.0.0.1", with the visitor first.
    internal static IPAddress? ParseAddress(string text)
    {
        var first = text.Split(',')[0].Trim();
        if (!IPEndPoint.TryParse(first, out var visitor)
            || (visitor.AddressFamily == AddressFamily.InterNetwork && first.Count(character => character == '.') != 3))
        {
            return null;
        }

        return visitor.Address.IsIPv4MappedToIPv6 ? visitor.Address.MapToIPv4() : visitor.Address;
    }

    // Also reads "Ann Lee <ann@example.com>", as mail programs write it.
    private static string? ParseEmail(string text)
    {
        var address = (text.EndsWith('>') ? text[(text.LastIndexOf('<') + 1)..^1] : text).Trim().ToLowerInvariant();
        var at = address.IndexOf('@', StringComparison.Ordinal);
        return at > 0 && at == address.LastIndexOf('@') && at < address.Length - 1 && !address.Any(char.IsWhiteSpace)
            ? address
            : null;
    }

    /// <summary>Returns whether a text has the form of a result of <see cref="Seal"/>.</summary>
    public static bool IsSealed(string text) => text.StartsWith(SealMark, StringComparison.Ordinal);

    // A seal includes its own signature, so a sender cannot claim the hash of a value that it does not know.
    private HashedValue? Unseal(string? text)
    {
        if (text?.Split(':') is not [_, var hash, var derived, .., var signature])
        {
            return null;
        }

        var expected = Hash(PersonalKind.Seal, text[SealMark.Length..text.LastIndexOf(':')]);
        return CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(signature), Encoding.UTF8.GetBytes(expected))
            ? new HashedValue(hash, derived.Length == 0 ? null : derived)
            : null;
    }

    // The first four digits decide. A range that several schemes share is assigned to the most common one.
    private static string? Scheme(string digits) => int.Parse(digits.AsSpan(0, 4), CultureInfo.InvariantCulture) switch
    {
        >= 4000 and <= 4999 => "visa",
        >= 5100 and <= 5599 or >= 2221 and <= 2720 => "mastercard",
        >= 3400 and <= 3499 or >= 3700 and <= 3799 => "amex",
        6011 or >= 6440 and <= 6599 => "discover",
        >= 6200 and <= 6299 or >= 8110 and <= 8171 => "unionpay",
        >= 3528 and <= 3589 => "jcb",
        >= 3000 and <= 3059 or 3095 or >= 3600 and <= 3699 or >= 3800 and <= 3999 => "diners",
        >= 2200 and <= 2204 => "mir",
        9792 => "troy",
        >= 5000 and <= 5099 or >= 5600 and <= 6999 => "maestro",
        _ => null,
    };
}
