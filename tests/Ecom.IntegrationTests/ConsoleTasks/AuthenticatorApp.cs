using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>Computes the codes of RFC 6238, as a phone does. It never gives the same code twice.</summary>
internal sealed class AuthenticatorApp(string shownKey)
{
    private const string Base32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private long _step;

    public string Key { get; } = shownKey.Replace(" ", "", StringComparison.Ordinal);

    /// <summary>Identity accepts two steps ahead, so three codes work without waiting.</summary>
    public string NextCode()
    {
        _step = Math.Max(_step + 1, DateTimeOffset.UtcNow.ToUnixTimeSeconds() / 30);
        var bits = Key.SelectMany(letter => $"{Base32.IndexOf(letter, StringComparison.Ordinal):b5}");
        byte[] key = [.. bits.Chunk(8).Select(octet => Convert.ToByte(new string(octet), 2))];
        var counter = new byte[8];
        BinaryPrimitives.WriteInt64BigEndian(counter, _step);
        var hash = CryptographicOperations.HmacData(HashAlgorithmName.SHA1, key, counter);
        var number = BinaryPrimitives.ReadInt32BigEndian(hash.AsSpan(hash[^1] & 15)) & int.MaxValue;
        return (number % 1_000_000).ToString("D6", CultureInfo.InvariantCulture);
    }
}
