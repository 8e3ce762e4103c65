using System.Security.Cryptography;
using System.Text;
using Ecom.Console.Accounts;
using Ecom.Shops.Privacy;
using Microsoft.Extensions.Options;

namespace Ecom.Console.SecondFactor;

/// <summary>Encrypts authenticator keys and hashes codes with the privacy key, which is not in the database.</summary>
internal sealed class FactorSecrets(IOptions<PrivacyOptions> privacy)
{
    private readonly DataCipher _cipher = new(privacy.Value, "ecom console authenticator keys");
    private readonly byte[] _hashKey = HKDF.DeriveKey(
        HashAlgorithmName.SHA256,
        Convert.FromBase64String(privacy.Value.HashKey),
        HMACSHA256.HashSizeInBytes,
        info: [.. "ecom console one-time codes"u8]);

    /// <summary>Gives all the ways in which people type a code one spelling.</summary>
    public static string Normalize(string code) =>
        string.Concat(code.Where(letter => letter != '-' && !char.IsWhiteSpace(letter))).ToUpperInvariant();

    public byte[] Encrypt(string key) => _cipher.Encrypt(Encoding.UTF8.GetBytes(key));

    /// <summary>Returns null if there is no key, or if it was encrypted with another privacy key.</summary>
    public string? Decrypt(byte[]? stored)
    {
        try
        {
            return stored is null ? null : Encoding.UTF8.GetString(_cipher.Decrypt(stored));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    public string Hash(Account account, string code) => Convert.ToHexStringLower(
        HMACSHA256.HashData(_hashKey, Encoding.UTF8.GetBytes($"{account.Email} {Normalize(code)}")));

    public bool IsRecoveryCode(Account account, string code) => account.RecoveryCodes.Contains(Hash(account, code));
}
