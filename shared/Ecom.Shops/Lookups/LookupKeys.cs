using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Shops.Lookups;

/// <summary>Converts networks, card prefixes and domains to the keys of a <see cref="RangeTable"/>.</summary>
public static class LookupKeys
{
    /// <summary>The length of the longest card number.</summary>
    public const int MaxCardDigits = 19;

    /// <summary>Returns the keys of a network. An IPv6 key stands for a /64, which belongs to one subscriber.</summary>
    /// <remarks>IPv4 takes the keys of ::/32, which has no public addresses.</remarks>
    public static (ulong First, ulong Last) ForNetwork(IPAddress start, int prefixLength = 128)
    {
        var bytes = start.GetAddressBytes();
        var (first, bits) = bytes.Length == sizeof(uint)
            ? (BinaryPrimitives.ReadUInt32BigEndian(bytes), 32 + Math.Max(0, prefixLength))
            : (BinaryPrimitives.ReadUInt64BigEndian(bytes), prefixLength);
        return (first, bits >= 64 ? first : first | (ulong.MaxValue >> bits));
    }

    /// <summary>Returns the keys of all card numbers that start with the digits.</summary>
    public static (ulong First, ulong Last) ForCards(string digits) => (
        ulong.Parse(digits.PadRight(MaxCardDigits, '0'), CultureInfo.InvariantCulture),
        ulong.Parse(digits.PadRight(MaxCardDigits, '9'), CultureInfo.InvariantCulture));

    /// <summary>Returns the key of a normalized domain, which is a 64-bit hash.</summary>
    public static (ulong First, ulong Last) ForDomain(string domain)
    {
        var key = BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(domain)));
        return (key, key);
    }
}
